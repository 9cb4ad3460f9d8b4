/** Lists and searches a workspace's events. */
@NullMarked
package io.seatkeeper.server.events.search;

import org.jspecify.annotations.NullMarked;
