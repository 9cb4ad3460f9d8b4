/** Frames, compression and decoding errors, shared by all stored formats. */
@NullMarked
package io.seatkeeper.core.codec.format;

import org.jspecify.annotations.NullMarked;
