/** Signs and verifies hold tokens. */
@NullMarked
package io.seatkeeper.server.auth.holdtokens;

import org.jspecify.annotations.NullMarked;
