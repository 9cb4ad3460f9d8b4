package io.seatkeeper.testbed.http;

/**
 * One fully read HTTP response.
 *
 * @param entityTag its {@code ETag}; empty for none
 * @param causalToken its {@code Seatkeeper-Token}; empty for none
 * @param retryAfterMillis what {@code Retry-After} asks for; 0 for none
 * @param body decoded as UTF-8; empty for none
 */
public record LoadHttpResponse(
    int status, String entityTag, String causalToken, long retryAfterMillis, String body) {}
