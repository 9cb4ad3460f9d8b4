/** Hides drafts from strangers, and issues the links that preview them. */
@NullMarked
package io.seatkeeper.server.api.admin.drafts;

import org.jspecify.annotations.NullMarked;
