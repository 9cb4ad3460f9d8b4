/** Ends test mode, and makes a workspace's events live. */
@NullMarked
package io.seatkeeper.server.workspace.golive;

import org.jspecify.annotations.NullMarked;
