package io.seatkeeper.testbed.history;

import java.util.List;

/** A history, and what people are told about it: for good ones nothing. */
record Case(String name, HistoryBuilder told, List<String> facts) {
  Case(String name, HistoryBuilder told, String... facts) {
    this(name, told, List.of(facts));
  }

  @Override
  public String toString() {
    return name;
  }
}
