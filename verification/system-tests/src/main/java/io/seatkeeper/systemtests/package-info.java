/** End-to-end tests with real nodes, real faults and a real browser. */
@NullMarked
package io.seatkeeper.systemtests;

import org.jspecify.annotations.NullMarked;
