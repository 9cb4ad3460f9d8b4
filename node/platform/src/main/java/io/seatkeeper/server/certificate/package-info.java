/** HTTPS certificates that the nodes obtain and renew automatically (ACME, RFC 8555). */
@NullMarked
package io.seatkeeper.server.certificate;

import org.jspecify.annotations.NullMarked;
