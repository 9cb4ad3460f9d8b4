package io.seatkeeper.server.ticketing.ticket;

import io.seatkeeper.server.ticketing.ticket.PhoneScans.Ticket;
import io.seatkeeper.server.ticketing.ticket.Scan.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Merges the scans of all phones. The check-in page uses the same calculation.
 *
 * @param inside the number of people inside
 * @param entrances sorted by name
 * @param duplicates entries with a ticket that was already checked in, earliest first
 */
public record CheckInTally(int inside, List<Entrance> entrances, List<DuplicateEntry> duplicates) {
  /**
   * The totals of an entrance.
   *
   * @param seconds Unix time of its last scan
   */
  public record Entrance(String name, int phones, int in, int out, int byHand, long seconds) {
    Entrance plus(Entrance other) {
      return new Entrance(
          name,
          phones + other.phones,
          in + other.in,
          out + other.out,
          byHand + other.byHand,
          Math.max(seconds, other.seconds));
    }
  }

  /** A scan, and the entrance at which it was made. */
  public record Entry(String entrance, Scan scan) {}

  /** Two entries with one ticket. */
  public record DuplicateEntry(Ticket ticket, Entry first, Entry second) {}

  /**
   * Computes the tally.
   *
   * @param moved the replacements of exchanged tickets: a holder who is inside stays inside
   */
  public static CheckInTally of(List<PhoneScans> phones, Map<Ticket, Ticket> moved) {
    Map<String, Entrance> entrances = new TreeMap<>();
    List<Entry> entries = new ArrayList<>();
    for (PhoneScans phone : phones) {
      List<Scan> effective = phone.effectiveScans();
      entrances.merge(phone.entrance(), tallyEntrance(phone, effective), Entrance::plus);
      effective.forEach(scan -> entries.add(new Entry(phone.entrance(), scan)));
    }
    // The sort keeps the order in which one phone made scans of the same second.
    entries.sort(Comparator.comparingLong(entry -> entry.scan.seconds()));
    Map<Ticket, Entry> last = new HashMap<>();
    Set<Ticket> inside = new HashSet<>();
    List<DuplicateEntry> twice = new ArrayList<>();
    for (Entry entry : entries) {
      Ticket scanned = Ticket.of(entry.scan);
      Ticket ticket = moved.getOrDefault(scanned, scanned);
      if (entry.scan.step() == Step.OUT) {
        inside.remove(ticket);
      } else if (inside.add(ticket)) {
        last.put(ticket, entry);
      } else {
        twice.add(new DuplicateEntry(ticket, last.getOrDefault(ticket, entry), entry));
      }
    }
    return new CheckInTally(inside.size(), List.copyOf(entrances.values()), twice);
  }

  private static Entrance tallyEntrance(PhoneScans phone, List<Scan> effective) {
    int in = 0;
    int byHand = 0;
    long seconds = 0;
    for (Scan scan : effective) {
      in += scan.step() == Step.IN ? 1 : 0;
      byHand += scan.step() == Step.IN && scan.byHand() ? 1 : 0;
      seconds = Math.max(seconds, scan.seconds());
    }
    return new Entrance(phone.entrance(), 1, in, effective.size() - in, byHand, seconds);
  }
}
