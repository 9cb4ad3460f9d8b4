/** What the owner sets for a real sale: its workspace, the mail server, card keys, the address. */
@NullMarked
package io.seatkeeper.server.api.setup;

import org.jspecify.annotations.NullMarked;
