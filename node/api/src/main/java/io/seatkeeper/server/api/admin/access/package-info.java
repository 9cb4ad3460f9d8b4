/** API keys and box office sessions. */
@NullMarked
package io.seatkeeper.server.api.admin.access;

import org.jspecify.annotations.NullMarked;
