/** The stored records of restores, and of the sales and changes that followed a restore point. */
@NullMarked
package io.seatkeeper.server.restore.records;

import org.jspecify.annotations.NullMarked;
