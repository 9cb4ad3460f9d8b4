/** Generates the OpenAPI document from the routes, and serves it. */
@NullMarked
package io.seatkeeper.server.api.openapi;

import org.jspecify.annotations.NullMarked;
