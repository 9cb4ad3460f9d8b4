/** What a feature receives from the node, and what it adds to it. */
@NullMarked
package io.seatkeeper.server.api.feature;

import org.jspecify.annotations.NullMarked;
