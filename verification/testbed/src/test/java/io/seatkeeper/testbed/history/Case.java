package io.seatkeeper.testbed.history;

import java.util.List;

/** A history, and what people are told about it: for good ones nothing. */
record Case(String name, HistoryBuilder history, List<String> facts) {
  Case(String name, HistoryBuilder history, String... facts) {
    this(name, history, List.of(facts));
  }

  @Override
  public String toString() {
    return name;
  }
}
