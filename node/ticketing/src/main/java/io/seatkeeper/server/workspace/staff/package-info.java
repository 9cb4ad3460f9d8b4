/** Staff accounts: invitations, passwords, second factors and recovery codes. */
@NullMarked
package io.seatkeeper.server.workspace.staff;

import org.jspecify.annotations.NullMarked;
