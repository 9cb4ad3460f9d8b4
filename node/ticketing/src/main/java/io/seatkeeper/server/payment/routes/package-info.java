/** The routes with which buyers pay, staff refund, and providers report. */
@NullMarked
package io.seatkeeper.server.payment.routes;

import org.jspecify.annotations.NullMarked;
