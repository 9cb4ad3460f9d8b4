/** The bundled browser assets (modules, styles and libraries) and their paths. */
@NullMarked
package io.seatkeeper.server.ticketing.page.files;

import org.jspecify.annotations.NullMarked;
