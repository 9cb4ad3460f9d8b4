/** The box office's tills, from opening to cashing up. */
@NullMarked
package io.seatkeeper.server.payment.tills;

import org.jspecify.annotations.NullMarked;
