/** Serves the buyers' and the box office's web pages. */
@NullMarked
package io.seatkeeper.server.pages;

import org.jspecify.annotations.NullMarked;
