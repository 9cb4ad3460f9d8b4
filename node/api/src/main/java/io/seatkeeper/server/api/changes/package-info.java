/** What changes in a workspace, for shops to follow: asked for, streamed, and sent to webhooks. */
@NullMarked
package io.seatkeeper.server.api.changes;

import org.jspecify.annotations.NullMarked;
