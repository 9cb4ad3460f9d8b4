package io.seatkeeper.simulation.check;

/** An object of an event, of which somebody has something. */
record HeldObjectRef(int event, int object) {}
