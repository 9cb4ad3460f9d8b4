/** Decides which events and documents leave memory, and when. */
@NullMarked
package io.seatkeeper.server.api.admin.archive;

import org.jspecify.annotations.NullMarked;
