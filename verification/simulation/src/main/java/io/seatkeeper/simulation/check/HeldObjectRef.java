package io.seatkeeper.simulation.check;

/** A reference to an event's object that is wholly or partly taken. */
record HeldObjectRef(int event, int object) {}
