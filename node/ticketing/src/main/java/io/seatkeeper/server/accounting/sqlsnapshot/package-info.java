/** The SQL snapshot of a workspace's sales, for analysis. */
@NullMarked
package io.seatkeeper.server.accounting.sqlsnapshot;

import org.jspecify.annotations.NullMarked;
