/** Builds the pages' HTML documents. */
@NullMarked
package io.seatkeeper.server.pages.documents;

import org.jspecify.annotations.NullMarked;
