/** Hides drafts from strangers, and issues the links that preview them. */
@NullMarked
package io.seatkeeper.server.events.drafts;

import org.jspecify.annotations.NullMarked;
