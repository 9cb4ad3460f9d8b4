/** The show of an event: its times, its place, its picture, whether it takes place. */
@NullMarked
package io.seatkeeper.server.api.shows;

import org.jspecify.annotations.NullMarked;
