/** Endpoints that create, copy, delete, watch and report on events. */
@NullMarked
package io.seatkeeper.server.api.admin.events;

import org.jspecify.annotations.NullMarked;
