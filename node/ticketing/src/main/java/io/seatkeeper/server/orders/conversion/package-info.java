/**
 * Gives each order's issued facts. Those of an order that changed before feature version 33 are
 * replayed from the audit log, and then stored in the order. Nothing else may use that replay.
 */
@NullMarked
package io.seatkeeper.server.orders.conversion;

import org.jspecify.annotations.NullMarked;
