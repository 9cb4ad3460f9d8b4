/** Lists that a house brings from elsewhere: the codes of its members, its buyers and guests. */
@NullMarked
package io.seatkeeper.server.api.lists;

import org.jspecify.annotations.NullMarked;
