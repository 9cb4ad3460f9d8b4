/** The routes that start and download backups. */
@NullMarked
package io.seatkeeper.server.cluster.backups;

import org.jspecify.annotations.NullMarked;
