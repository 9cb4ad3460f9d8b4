/** Staff accounts: invitations, passwords, second factors and recovery codes. */
@NullMarked
package io.seatkeeper.server.api.staff;

import org.jspecify.annotations.NullMarked;
