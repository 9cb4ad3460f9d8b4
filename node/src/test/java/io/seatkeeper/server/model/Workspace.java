package io.seatkeeper.server.model;

/** A workspace with a key of each role. */
record Workspace(String owner, String boxOffice, String reader, String door, String browser) {}
