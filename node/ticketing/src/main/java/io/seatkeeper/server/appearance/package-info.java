/** The routes for the venue's colour and logo, and for the websites that may embed its shop. */
@NullMarked
package io.seatkeeper.server.appearance;

import org.jspecify.annotations.NullMarked;
