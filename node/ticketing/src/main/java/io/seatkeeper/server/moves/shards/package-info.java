/** Moves placement groups between shards while their events are on sale. */
@NullMarked
package io.seatkeeper.server.moves.shards;

import org.jspecify.annotations.NullMarked;
