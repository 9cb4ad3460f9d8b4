package io.seatkeeper.server.cluster.status;

import java.util.Locale;
import java.util.stream.Stream;

/** This node's warm-up, as the API sees it (ADR 0072). */
public interface WarmUpControl {
  /** For a node that does not own its process. */
  WarmUpControl NONE =
      new WarmUpControl() {
        @Override
        public State state() {
          return State.OFF;
        }

        @Override
        public void request() {}
      };

  /** Several nodes together have the first state that any of them has. */
  enum State {
    WARMING,
    WAITING,
    FAILED,
    IDLE,
    OFF,
    UNKNOWN,
    READY;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Tolerates the states of newer builds. */
    public static State fromWord(String word) {
      return Stream.of(values())
          .filter(state -> state.word().equals(word))
          .findFirst()
          .orElse(UNKNOWN);
    }
  }

  State state();

  /** Starts a warm-up, unless the node is warm. Does not block. */
  void request();
}
