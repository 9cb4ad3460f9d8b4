/**
 * Infrastructure shared by all endpoints: events and their shards, the caller, request and response
 * bodies, and documents attached to events.
 */
@NullMarked
package io.seatkeeper.server.api.inventory.context;

import org.jspecify.annotations.NullMarked;
