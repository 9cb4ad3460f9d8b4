/** The files of archived events and documents: writing, reading, repair and removal. */
@NullMarked
package io.seatkeeper.replication.archive;

import org.jspecify.annotations.NullMarked;
