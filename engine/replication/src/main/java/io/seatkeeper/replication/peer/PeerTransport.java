package io.seatkeeper.replication.peer;

/** Carries calls to a peer in the protocol that it speaks. */
interface PeerTransport {
  /** Receives responses, on the connections' thread. */
  interface Listener {
    void onResponse(PeerFrame answer);

    void onClosed(Throwable why);
  }

  void send(int id, PeerMethod method, byte[] request, long deadlineMillis);

  void close();
}
