/** Rotates signing keys, shares sealing keys among nodes, and lists the secrets to replace. */
@NullMarked
package io.seatkeeper.server.api.admin.signing;

import org.jspecify.annotations.NullMarked;
