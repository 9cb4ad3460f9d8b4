/** The exit codes of commands, and the exceptions that carry them. */
@NullMarked
package io.seatkeeper.server.cli.exit;

import org.jspecify.annotations.NullMarked;
