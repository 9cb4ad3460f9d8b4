/** The sealing keys that no backup has, and the signing keys that they seal (ADR 0079). */
@NullMarked
package io.seatkeeper.server.keys;

import org.jspecify.annotations.NullMarked;
