/**
 * Rolling upgrades: a running cluster's nodes get a new build one by one, and are rolled back if it
 * fails.
 */
@NullMarked
package io.seatkeeper.server.upgrade;

import org.jspecify.annotations.NullMarked;
