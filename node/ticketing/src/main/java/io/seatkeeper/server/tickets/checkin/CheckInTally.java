package io.seatkeeper.server.tickets.checkin;

import io.seatkeeper.server.tickets.checkin.PhoneScans.Ticket;
import io.seatkeeper.server.tickets.checkin.Scan.Step;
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
   * @param moves the replacements of exchanged tickets: a holder who is inside stays inside
   */
  public static CheckInTally of(List<PhoneScans> phones, Map<Ticket, Ticket> moves) {
    Map<String, Entrance> entrances = new TreeMap<>();
    List<Entry> entries = new ArrayList<>();
    for (PhoneScans phone : phones) {
      List<Scan> scans = phone.effectiveScans();
      entrances.merge(phone.entrance(), tallyEntrance(phone, scans), Entrance::plus);
      scans.forEach(scan -> entries.add(new Entry(phone.entrance(), scan)));
    }
    // The sort keeps the order in which one phone made scans of the same second.
    entries.sort(Comparator.comparingLong(entry -> entry.scan.seconds()));
    Map<Ticket, Entry> last = new HashMap<>();
    Set<Ticket> ticketsInside = new HashSet<>();
    List<DuplicateEntry> duplicates = new ArrayList<>();
    for (Entry entry : entries) {
      Ticket scannedTicket = Ticket.of(entry.scan);
      Ticket ticket = moves.getOrDefault(scannedTicket, scannedTicket);
      if (entry.scan.step() == Step.OUT) {
        ticketsInside.remove(ticket);
      } else if (ticketsInside.add(ticket)) {
        last.put(ticket, entry);
      } else {
        duplicates.add(new DuplicateEntry(ticket, last.getOrDefault(ticket, entry), entry));
      }
    }
    return new CheckInTally(ticketsInside.size(), List.copyOf(entrances.values()), duplicates);
  }

  private static Entrance tallyEntrance(PhoneScans phone, List<Scan> scans) {
    int in = 0;
    int byHand = 0;
    long seconds = 0;
    for (Scan scan : scans) {
      in += scan.step() == Step.IN ? 1 : 0;
      byHand += scan.step() == Step.IN && scan.byHand() ? 1 : 0;
      seconds = Math.max(seconds, scan.seconds());
    }
    return new Entrance(phone.entrance(), 1, in, scans.size() - in, byHand, seconds);
  }
}
