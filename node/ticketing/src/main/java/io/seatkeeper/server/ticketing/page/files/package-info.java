/**
 * What browsers load and comes with the program: modules, styles and libraries, and where they find
 * them.
 */
@NullMarked
package io.seatkeeper.server.ticketing.page.files;

import org.jspecify.annotations.NullMarked;
