/** Imports of an organiser's existing lists: members' codes, buyers and guests. */
@NullMarked
package io.seatkeeper.server.api.admin.imports;

import org.jspecify.annotations.NullMarked;
