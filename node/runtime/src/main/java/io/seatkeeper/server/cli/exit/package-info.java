/** How a command ends when it fails. */
@NullMarked
package io.seatkeeper.server.cli.exit;

import org.jspecify.annotations.NullMarked;
