/** Times and amounts, as requests and responses write them. */
@NullMarked
package io.seatkeeper.server.api.inventory.formats;

import org.jspecify.annotations.NullMarked;
