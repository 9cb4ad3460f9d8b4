/** Public settings whose package is fixed. The rest of this package is in the runtime module. */
@NullMarked
package io.seatkeeper.server.http;

import org.jspecify.annotations.NullMarked;
