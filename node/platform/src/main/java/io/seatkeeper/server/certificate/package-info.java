/** Certificates for browsers that the nodes get and renew by themselves (ACME, RFC 8555). */
@NullMarked
package io.seatkeeper.server.certificate;

import org.jspecify.annotations.NullMarked;
