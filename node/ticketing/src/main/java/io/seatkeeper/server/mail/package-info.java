/** Mail to buyers: the letters, and the server that takes them. */
@NullMarked
package io.seatkeeper.server.mail;

import org.jspecify.annotations.NullMarked;
