/** What bookkeepers get: the settlement of an evening or of a period. */
@NullMarked
package io.seatkeeper.server.api.settlements;

import org.jspecify.annotations.NullMarked;
