/** Reads and checks the configuration file and its overrides. */
@NullMarked
package io.seatkeeper.server.config;

import org.jspecify.annotations.NullMarked;
