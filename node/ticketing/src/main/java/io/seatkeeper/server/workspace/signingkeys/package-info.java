/** Rotates signing keys, shares sealing keys among nodes, and lists the secrets to replace. */
@NullMarked
package io.seatkeeper.server.workspace.signingkeys;

import org.jspecify.annotations.NullMarked;
