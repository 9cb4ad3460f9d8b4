package io.seatkeeper.testbed.rehearsal;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A kind of fault that users can select, with its variants. */
public enum FaultKind {
  /** A node's process dies at once. */
  KILL,
  /** A node's process stands still for seconds. */
  PAUSE,
  /** Packets are lost. */
  CUT,
  /** A node's wall clock is set. */
  CLOCK,
  /** A node's disk fails it. */
  DISK,
  /** A node's machine is exchanged for an empty one, as operators do every week. */
  REPLACE,
  /** A node joins the cluster. */
  ADD_NODE,
  /** A shard is added, and the event moves to it. */
  ADD_SHARD,
  /** The payment provider is slow, drops connections or is overloaded. */
  PAYMENT;

  static Set<FaultKind> nodeFaults() {
    return EnumSet.complementOf(EnumSet.of(PAYMENT));
  }

  /** Returns the variants from which nodes can recover. */
  List<RehearsedFault.Variant> variants() {
    return Arrays.stream(RehearsedFault.Variant.values())
        .filter(way -> way.kind() == this)
        .toList();
  }

  /** Its name on the command line and in reports. */
  public String cliName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * The kind with a name.
   *
   * @throws IllegalArgumentException when there is none; the message names those that there are
   */
  public static FaultKind parse(String word) {
    return Arrays.stream(values())
        .filter(kind -> kind.cliName().equals(word.strip()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "There is no kind of fault '"
                    + word
                    + "'. Choose from "
                    + String.join(", ", Arrays.stream(values()).map(FaultKind::cliName).toList())
                    + "."));
  }
}
