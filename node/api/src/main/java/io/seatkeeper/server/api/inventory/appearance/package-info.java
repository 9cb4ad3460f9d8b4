/** The venue's appearance: its endpoints, and the theme of buyers' pages. */
@NullMarked
package io.seatkeeper.server.api.inventory.appearance;

import org.jspecify.annotations.NullMarked;
