/** Hash-chained audit logs of every change to each event. */
@NullMarked
package io.seatkeeper.replication.audit;

import org.jspecify.annotations.NullMarked;
