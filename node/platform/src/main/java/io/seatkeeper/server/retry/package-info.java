/** When a failed request to an outside service is retried. */
@NullMarked
package io.seatkeeper.server.retry;

import org.jspecify.annotations.NullMarked;
