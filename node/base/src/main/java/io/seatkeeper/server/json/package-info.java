/**
 * Parses request bodies strictly and writes responses. Unknown, duplicate and missing fields are
 * rejected.
 */
@NullMarked
package io.seatkeeper.server.json;

import org.jspecify.annotations.NullMarked;
