package io.seatkeeper.jsonb;

import io.avaje.jsonb.Json;

/**
 * Gives this module's generated registry of JSON codecs a name of its own. The generator names it
 * after the package that the module's public JSON types share, and has no option for another name.
 * Without this record, that would be {@code io.seatkeeper.server} both here and in {@code
 * node/platform}, and one registry would hide the other.
 */
@Json
public record RegistryAnchor() {}
