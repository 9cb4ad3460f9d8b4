/**
 * A rolling upgrade: a running cluster's nodes are given another build one by one, and the one that
 * they had when the new one does not do.
 */
@NullMarked
package io.seatkeeper.server.upgrade;

import org.jspecify.annotations.NullMarked;
