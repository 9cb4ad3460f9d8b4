/** The owner's setup for going live: the live workspace, mail server, card keys and address. */
@NullMarked
package io.seatkeeper.server.api.admin.setup;

import org.jspecify.annotations.NullMarked;
