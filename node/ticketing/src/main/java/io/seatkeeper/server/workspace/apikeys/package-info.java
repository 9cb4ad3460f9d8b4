/** API keys and box office sessions. */
@NullMarked
package io.seatkeeper.server.workspace.apikeys;

import org.jspecify.annotations.NullMarked;
