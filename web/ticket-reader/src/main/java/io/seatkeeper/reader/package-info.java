/** The QR code reader that runs in the browser. */
@NullMarked
package io.seatkeeper.reader;

import org.jspecify.annotations.NullMarked;
