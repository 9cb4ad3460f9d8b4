/** The API of a node, assembled from its features. */
@NullMarked
package io.seatkeeper.server.api;

import org.jspecify.annotations.NullMarked;
