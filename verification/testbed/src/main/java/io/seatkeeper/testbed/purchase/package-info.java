/** The benchmark of complete purchases, from the hold token to the email with the tickets. */
@NullMarked
package io.seatkeeper.testbed.purchase;

import org.jspecify.annotations.NullMarked;
