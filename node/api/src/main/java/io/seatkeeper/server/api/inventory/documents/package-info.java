/** Typed stores for the documents in the catalogue. */
@NullMarked
package io.seatkeeper.server.api.inventory.documents;

import org.jspecify.annotations.NullMarked;
