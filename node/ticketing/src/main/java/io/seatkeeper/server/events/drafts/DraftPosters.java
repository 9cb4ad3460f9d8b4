package io.seatkeeper.server.events.drafts;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.pictures.PictureStore;
import io.seatkeeper.server.pages.listing.EventListingCache;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Finds out whether only drafts, in any cell, show a picture. */
public final class DraftPosters {
  private final Shard catalogue;
  private final EventDirectory events;
  private final OrderIndex index;
  private final EventListingCache listings;
  private final OrganiserProfileStore profiles;
  private final CellCall<PosterName, PosterUses> uses;

  public DraftPosters(
      Shard catalogue,
      EventDirectory events,
      OrderIndex index,
      EventListingCache listings,
      OrganiserProfileStore profiles,
      Cells cells) {
    this.catalogue = catalogue;
    this.events = events;
    this.index = index;
    this.listings = listings;
    this.profiles = profiles;
    this.uses = cells.define("poster-uses", PosterName.class, PosterUses.class, this::usesInCell);
  }

  /** An unannounced event, which may be in another cell. */
  @Json
  public record Draft(String workspace, String key, int number) {
    public static Draft of(EventMetadata event) {
      return new Draft(event.workspace(), event.key(), event.number());
    }
  }

  @Json
  record PosterName(String picture) {}

  @Json
  record PosterUses(List<Draft> drafts, boolean announced) {}

  /**
   * The drafts that show a picture; none if anything public shows it too. May block. A cell that
   * cannot tell is left out, so that its failure takes no poster off a page.
   */
  public List<Draft> draftsOf(String picture) throws InterruptedException {
    // The pictures of events on sale need neither the read model nor another cell.
    if (listings.hasPoster(picture) || isBranding(picture) || !isStored(picture)) {
      return List.of();
    }
    Collection<PosterUses> allUses = uses.onAllReachable(new PosterName(picture));
    return allUses.stream().anyMatch(PosterUses::announced)
        ? List.of()
        : allUses.stream().flatMap(cell -> cell.drafts.stream()).toList();
  }

  private boolean isBranding(String picture) {
    return catalogue.read(ShardView::workspaces).stream()
        .map(WorkspaceView::workspace)
        .anyMatch(workspace ->
            picture.equals(profiles.profile(workspace).logo())
                || picture.equals(profiles.appearance(workspace).headerImage()));
  }

  private boolean isStored(String picture) {
    return catalogue.read(view ->
        view.workspaces().stream()
            .anyMatch(workspace ->
                PictureStore.listNames(view, workspace.workspace(), picture).contains(picture)));
  }

  private PosterUses usesInCell(PosterName name) {
    List<Draft> drafts = new ArrayList<>();
    for (String key : eventsShowing(name.picture)) {
      EventMetadata event = events.findOrNull(WorkspaceScope.any(), key);
      if (event != null) {
        if (!event.isDraftNow()) {
          return new PosterUses(List.of(), true);
        }
        drafts.add(Draft.of(event));
      }
    }
    return new PosterUses(drafts, false);
  }

  /** {@code UnusedPictureTask} fills this table. Empty while the read model is unavailable. */
  private List<String> eventsShowing(String picture) {
    try {
      return index.query(sql ->
          sql.list(
              "SELECT name FROM posters JOIN documents ON id = document_id WHERE picture = ?",
              row -> EventDetailsStore.KIND.stripPrefix(row.getString(1)),
              picture));
    } catch (ProblemException | ShardException _) {
      return List.of();
    }
  }
}
