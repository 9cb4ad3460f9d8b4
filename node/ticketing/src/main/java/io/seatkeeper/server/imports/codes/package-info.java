/** Imports lists of members' codes. */
@NullMarked
package io.seatkeeper.server.imports.codes;

import org.jspecify.annotations.NullMarked;
