/** Stores the organiser's public profile and appearance. */
@NullMarked
package io.seatkeeper.server.appearance.profile;

import org.jspecify.annotations.NullMarked;
