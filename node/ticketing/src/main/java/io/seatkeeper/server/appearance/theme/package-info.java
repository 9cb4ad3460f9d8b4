/** The venue's color and images, as pages, emails and PDFs show them. */
@NullMarked
package io.seatkeeper.server.appearance.theme;

import org.jspecify.annotations.NullMarked;
