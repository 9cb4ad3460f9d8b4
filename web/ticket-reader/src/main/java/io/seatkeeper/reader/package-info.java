/** The QR code reader and the signature verifier that run in the browser. */
@NullMarked
package io.seatkeeper.reader;

import org.jspecify.annotations.NullMarked;
