package io.seatkeeper.replication.peer;

/** Brings calls to a peer, in the way that it speaks. */
interface Carrier {
  /** Hears what comes back, on the connections' thread. */
  interface Listener {
    void heard(Frame answer);

    /** Nothing comes any more. */
    void ended(Throwable why);
  }

  void send(int id, PeerMethod method, byte[] request, long deadlineMillis);

  void close();
}
