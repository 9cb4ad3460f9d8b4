/** Authentication: workspace keys, and hold tokens as signed leases. */
@NullMarked
package io.seatkeeper.server.auth;

import org.jspecify.annotations.NullMarked;
