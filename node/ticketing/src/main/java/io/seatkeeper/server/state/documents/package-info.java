/** Typed stores for the documents in the catalogue. */
@NullMarked
package io.seatkeeper.server.state.documents;

import org.jspecify.annotations.NullMarked;
