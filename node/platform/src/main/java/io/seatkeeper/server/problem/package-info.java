/** The API's error responses: RFC 9457 problems with stable codes. */
@NullMarked
package io.seatkeeper.server.problem;

import org.jspecify.annotations.NullMarked;
