/**
 * The HTTP/1.1 client of every load generator and benchmark.
 *
 * <p>It is hand-written, because it shares a few cores with the nodes that it measures. Against an
 * echo server, 3,000 buyers on 128 connections and two shared cores used 12 us of CPU time per
 * request on plain sockets, compared with 51 us for the Vert.x client and 188 us for the JDK's, and
 * reached full speed within the first second.
 */
@NullMarked
package io.seatkeeper.testbed.http;

import org.jspecify.annotations.NullMarked;
