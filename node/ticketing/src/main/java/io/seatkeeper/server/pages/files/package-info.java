/** The bundled browser assets (modules, styles and libraries) and their paths. */
@NullMarked
package io.seatkeeper.server.pages.files;

import org.jspecify.annotations.NullMarked;
