/**
 * The rules that record payments, refunds, chargebacks and corrections in an order. Each takes a
 * validated order and returns the next one; a null stamp means a feature version before 34.
 */
@NullMarked
package io.seatkeeper.core.ledger;

import org.jspecify.annotations.NullMarked;
