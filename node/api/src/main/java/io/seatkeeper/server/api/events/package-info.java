/** Events as a whole: made, copied, deleted, watched and counted. */
@NullMarked
package io.seatkeeper.server.api.events;

import org.jspecify.annotations.NullMarked;
