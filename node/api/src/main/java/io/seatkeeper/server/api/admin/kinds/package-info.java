/** The registry of all kinds of stored data. */
@NullMarked
package io.seatkeeper.server.api.admin.kinds;

import org.jspecify.annotations.NullMarked;
