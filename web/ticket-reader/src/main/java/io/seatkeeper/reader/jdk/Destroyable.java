package io.seatkeeper.reader.jdk;

/** Substitutes for {@link javax.security.auth.Destroyable}, which only private keys implement. */
public interface Destroyable {}
