/** The parts of a route declaration: scope, access, parameters and content types. */
@NullMarked
package io.seatkeeper.server.route;

import org.jspecify.annotations.NullMarked;
