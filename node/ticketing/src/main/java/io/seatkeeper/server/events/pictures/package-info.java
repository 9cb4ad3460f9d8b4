/** Posters and other pictures: their upload, thumbnails and removal. */
@NullMarked
package io.seatkeeper.server.events.pictures;

import org.jspecify.annotations.NullMarked;
