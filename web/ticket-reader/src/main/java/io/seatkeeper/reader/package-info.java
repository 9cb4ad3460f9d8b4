/** The reader of pictures that a browser runs. */
@NullMarked
package io.seatkeeper.reader;

import org.jspecify.annotations.NullMarked;
