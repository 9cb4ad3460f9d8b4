/** Email to buyers: the messages and their delivery to the mail server. */
@NullMarked
package io.seatkeeper.server.mail;

import org.jspecify.annotations.NullMarked;
