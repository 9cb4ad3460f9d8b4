/** Table downloads: lists, CSV and spreadsheets. */
@NullMarked
package io.seatkeeper.server.api.inventory.export;

import org.jspecify.annotations.NullMarked;
