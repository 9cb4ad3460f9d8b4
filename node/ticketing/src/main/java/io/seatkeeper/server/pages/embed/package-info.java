/** The frame that shows events on the organiser's own website (ADR 0077). */
@NullMarked
package io.seatkeeper.server.pages.embed;

import org.jspecify.annotations.NullMarked;
