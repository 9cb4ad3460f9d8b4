/** What organisers say in their own words. */
@NullMarked
package io.seatkeeper.server.api.texts;

import org.jspecify.annotations.NullMarked;
