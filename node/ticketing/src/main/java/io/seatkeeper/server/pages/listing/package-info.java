/** The public list of events, as a page and as feeds. */
@NullMarked
package io.seatkeeper.server.pages.listing;

import org.jspecify.annotations.NullMarked;
