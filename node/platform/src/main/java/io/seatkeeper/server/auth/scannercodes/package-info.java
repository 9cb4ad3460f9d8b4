/** Signs and verifies scanner codes. */
@NullMarked
package io.seatkeeper.server.auth.scannercodes;

import org.jspecify.annotations.NullMarked;
