/** What all stored formats share: frames, and the errors of reading them. */
@NullMarked
package io.seatkeeper.core.codec.format;

import org.jspecify.annotations.NullMarked;
