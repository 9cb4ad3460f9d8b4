/** Writing and signing the files of a backup (ADR 0058). */
@NullMarked
package io.seatkeeper.replication.backupfile;

import org.jspecify.annotations.NullMarked;
