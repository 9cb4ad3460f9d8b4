/** Lists that a house brings from elsewhere: the codes of its members, its buyers and guests. */
@NullMarked
package io.seatkeeper.server.api.imports;

import org.jspecify.annotations.NullMarked;
