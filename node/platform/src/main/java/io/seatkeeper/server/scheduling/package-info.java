/** What a node does again and again while it runs. */
@NullMarked
package io.seatkeeper.server.scheduling;

import org.jspecify.annotations.NullMarked;
