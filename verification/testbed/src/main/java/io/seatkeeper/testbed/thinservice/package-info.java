/** A ticket shop on PostgreSQL, which {@code bench purchase} compares Seatkeeper with. */
@NullMarked
package io.seatkeeper.testbed.thinservice;

import org.jspecify.annotations.NullMarked;
