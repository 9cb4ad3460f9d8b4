/** The built-in texts of pages, emails and PDFs in each language. */
@NullMarked
package io.seatkeeper.server.translations;

import org.jspecify.annotations.NullMarked;
