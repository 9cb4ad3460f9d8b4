package io.seatkeeper.server.api.tickets;

import io.seatkeeper.core.command.Behaviour;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.command.Command.RemovePaper;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.PaperView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.ask.DeletedPapers;
import io.seatkeeper.server.api.ask.EventPapers;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticket.PhoneScans;
import io.seatkeeper.server.ticket.Scan;
import io.seatkeeper.server.ticket.ScanSheet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The scans of an event, in papers such as {@code scan/gala.P4f1c09ab37de.0001}. Each phone has
 * papers of its own and counts its scans: whatever is sent twice or out of turn is kept once, in
 * order.
 */
public final class ScanBook implements EventPapers {
  private static final String SCANS = "scan/";

  /** Comes before a phone's name. */
  private static final String PHONE = ".P";

  private static final int MOST_SHEETS = 10_000;

  private final Shard catalogue;
  private final Sender sender;

  public ScanBook(ShardRouter shards, Sender sender) {
    this.catalogue = shards.catalogue();
    this.sender = sender;
  }

  /**
   * Keeps more scans of a phone.
   *
   * @param from how many the phone made before these
   * @return how many of the phone's scans are kept now, from its first
   * @throws ProblemException when they cannot be kept
   */
  int append(
      String workspace, String event, String phone, String entrance, int from, List<Scan> scans)
      throws InterruptedException {
    String folder = folder(event) + phone + ".";
    while (true) {
      List<PaperView> papers = catalogue.read(view -> view.papers(workspace, folder));
      PaperView last = papers.isEmpty() ? null : papers.getLast();
      ScanSheet sheet = last == null ? new ScanSheet(entrance, List.of()) : toGoOn(last);
      int kept = Math.max(0, papers.size() - 1) * ScanSheet.MOST + sheet.scans().size();
      int known = kept - from;
      if (known < 0 || known >= scans.size()) {
        return kept;
      }
      boolean full = sheet.scans().size() == ScanSheet.MOST;
      if (full || last == null) {
        requireRoom(workspace, event);
      }
      ScanSheet next =
          (full ? new ScanSheet(entrance, List.of()) : sheet)
              .with(scans.subList(known, scans.size()));
      String name = folder + "%04d".formatted(kept / ScanSheet.MOST);
      store(workspace, name, full || last == null ? 0 : last.revision(), next);
    }
  }

  /** Older builds cannot read a sheet that says when its scans came. */
  private ScanSheet toGoOn(PaperView paper) {
    ScanSheet sheet = ScanSheet.read(paper.bytes().toArray());
    return Behaviour.DATING_SCANS.isIn(catalogue.read(ShardView::behaviourVersion))
        ? sheet.dated(paper.revision())
        : sheet;
  }

  /**
   * A scan as it was stored.
   *
   * @param number counts the phone's scans from 0
   * @param revision of the paper that first had it
   */
  public record Stored(
      String event,
      String phone,
      String entrance,
      int number,
      long revision,
      long wallMillis,
      Scan scan) {}

  /** The scans of a workspace that were stored under a revision, or later. */
  public List<Stored> since(String workspace, long revision) {
    List<Stored> found = new ArrayList<>();
    for (PaperView paper : catalogue.read(view -> view.papers(workspace, SCANS))) {
      if (paper.revision() < revision) {
        continue;
      }
      String name = paper.name();
      int mark = name.indexOf(PHONE);
      int dot = name.lastIndexOf('.');
      String event = name.substring(SCANS.length(), mark);
      String phone = name.substring(mark + PHONE.length(), dot);
      int first = Integer.parseInt(name.substring(dot + 1)) * ScanSheet.MOST;
      ScanSheet sheet = ScanSheet.read(paper.bytes().toArray());
      for (int at = 0; at < sheet.scans().size(); at++) {
        long its = sheet.revisionOf(at, paper.revision());
        if (its >= revision) {
          found.add(
              new Stored(
                  event,
                  phone,
                  sheet.entrance(),
                  first + at,
                  its,
                  paper.storedWallMillis(),
                  sheet.scans().get(at)));
        }
      }
    }
    return found;
  }

  /** Whoever has a pass could else fill what all papers may have. */
  private void requireRoom(String workspace, String event) {
    String folder = folder(event);
    if (catalogue.read(view -> view.papers(workspace, folder)).size() >= MOST_SHEETS) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "An event has room for "
                  + MOST_SHEETS * ScanSheet.MOST
                  + " scans, and this one has as many. The phones go on without the node.")
          .at("/scans")
          .thrown();
    }
  }

  private void store(String workspace, String name, long revision, ScanSheet sheet)
      throws InterruptedException {
    try {
      sender.sendAndWait(
          catalogue,
          null,
          Request.unkeyed(new StorePaper(workspace, name, revision, Bytes.copyOf(sheet.write()))));
    } catch (ProblemException refused) {
      // The phone has asked another node, too: what that one has kept is looked at again.
      if (!refused.problem().is(Rejection.PAPER_CHANGED)) {
        throw refused;
      }
    }
  }

  /** The scans of an event's phones, by phone. */
  public List<PhoneScans> of(String workspace, String event) {
    return after(workspace, event, Map.of());
  }

  /** The same of a deleted event that can be brought back. */
  public List<PhoneScans> ofDeleted(String workspace, int event) {
    String kind = SCANS.substring(0, SCANS.length() - 1);
    return in(workspace, DeletedPapers.aside(event, kind) + PHONE, Map.of());
  }

  /**
   * The scans that somebody has not heard; only those are read.
   *
   * @param heard how many are known of each phone
   */
  List<PhoneScans> after(String workspace, String event, Map<String, Integer> heard) {
    return in(workspace, folder(event), heard);
  }

  private List<PhoneScans> in(String workspace, String folder, Map<String, Integer> heard) {
    Map<String, PhoneScans> phones = new TreeMap<>();
    for (PaperView paper : catalogue.read(view -> view.papers(workspace, folder))) {
      int dot = paper.name().lastIndexOf('.');
      String phone = paper.name().substring(folder.length(), dot);
      int first = Integer.parseInt(paper.name().substring(dot + 1)) * ScanSheet.MOST;
      int known = heard.getOrDefault(phone, 0) - first;
      if (known < ScanSheet.MOST) {
        ScanSheet sheet = ScanSheet.read(paper.bytes().toArray());
        List<Scan> scans = sheet.scans();
        phones
            .computeIfAbsent(phone, _ -> new PhoneScans(phone, sheet.entrance(), new ArrayList<>()))
            .scans()
            .addAll(scans.subList(Math.clamp(known, 0, scans.size()), scans.size()));
      }
    }
    return List.copyOf(phones.values());
  }

  @Override
  public String folder() {
    return SCANS;
  }

  /** Forgets the scans of an event that is gone: another one may get its key. */
  @Override
  public void forget(KnownEvent event) throws InterruptedException {
    String workspace = event.workspace();
    String key = event.key();
    for (PaperView paper : catalogue.read(view -> view.papers(workspace, folder(key)))) {
      sender.sendAndWait(
          catalogue,
          null,
          Request.unkeyed(new RemovePaper(workspace, paper.name(), PaperCommand.ANY_REVISION)));
    }
  }

  /** Events have no capital letters in their keys: none begins as another one's papers do. */
  private static String folder(String event) {
    return SCANS + event + PHONE;
  }
}
