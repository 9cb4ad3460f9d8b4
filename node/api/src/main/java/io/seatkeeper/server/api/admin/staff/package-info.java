/** Staff accounts: invitations, passwords, second factors and recovery codes. */
@NullMarked
package io.seatkeeper.server.api.admin.staff;

import org.jspecify.annotations.NullMarked;
