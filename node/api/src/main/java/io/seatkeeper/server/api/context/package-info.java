/**
 * What every endpoint needs: events and their shards, who asks, bodies and answers, documents
 * beside an event.
 */
@NullMarked
package io.seatkeeper.server.api.context;

import org.jspecify.annotations.NullMarked;
