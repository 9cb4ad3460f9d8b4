package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Decoration;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome.ChartChunkStored;
import io.seatkeeper.core.outcome.Outcome.ChartStored;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Workspaces, and charts that come in pieces. */
class CatalogueTest {
  private static final String HASH = "0123456789abcdef".repeat(4);
  private static final Bytes SECRET = Bytes.copyOf(new byte[] {1, 2, 3});

  private final EngineFixture shard = new EngineFixture();
  private final byte[] venue = VenueCodec.encode(EngineFixture.venue());

  @Test
  void shouldCreateWorkspaces() {
    shard.done(new CreateWorkspace("bolt", Mode.LIVE, HASH, HASH, SECRET));

    assertThat(shard.engine.view().workspaces())
        .extracting(WorkspaceView::workspace)
        .containsExactly(WORKSPACE, "bolt");
    shard.rejected(
        new CreateWorkspace("bolt", Mode.TEST, HASH, HASH, SECRET), Rejection.WORKSPACE_EXISTS);
  }

  @Test
  void shouldRejectInvalidWorkspaces() {
    shard.rejected(
        new CreateWorkspace("Bolt", Mode.LIVE, HASH, HASH, SECRET), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        new CreateWorkspace("bolt", Mode.LIVE, "short", HASH, SECRET), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        new CreateWorkspace("bolt", Mode.LIVE, HASH, HASH, Bytes.copyOf(new byte[0])),
        Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldStoreANewChartVersionWithTheLastChunk() {
    int half = venue.length / 2;

    assertThat(shard.done(piece(1, 0, 2, 0, half))).isEqualTo(new ChartChunkStored(0));
    assertThat(shard.done(piece(1, 1, 2, half, venue.length)))
        .isEqualTo(new ChartStored("opera", 1));
    assertThat(shard.done(piece(2, 0, 1, 0, venue.length))).isEqualTo(new ChartStored("opera", 2));

    ChartView chart = Objects.requireNonNull(shard.engine.view().chart(WORKSPACE, "opera"));
    assertThat(chart.version()).isEqualTo(2);
    assertThat(chart.venue().objectCount()).isEqualTo(14);
    assertThat(shard.engine.view().charts(WORKSPACE))
        .extracting(ChartView::chart)
        .containsExactly("hall", "opera");
  }

  @Test
  void shouldEvictAnUnusedVenue() {
    shard.done(piece(1, 0, 1, 0, venue.length));
    ChartView chart = Objects.requireNonNull(shard.engine.view().chart(WORKSPACE, "opera"));
    WeakReference<Venue> read = new WeakReference<>(chart.venue());

    for (int tries = 0; read.get() != null && tries < 1_000; tries++) {
      System.gc();
    }

    assertThat(read.get()).isNull();
    assertThat(chart.venue().objectCount()).isEqualTo(14);
  }

  @Test
  void shouldReadAVenueOnceForAllItsEvents() {
    ShardView view = shard.engine.view();
    EventView first = Objects.requireNonNull(view.event(shard.event("first")));

    EventView second = Objects.requireNonNull(view.event(shard.event("second")));

    assertThat(second.venue()).isSameAs(first.venue());
  }

  @Test
  void shouldAcceptDisplayedLabelsOnlyFromTheirFeatureVersion() {
    VenueBuilder drawn = new VenueBuilder("House");
    int category = drawn.category(new Category("1", "All", "", false));
    int section = drawn.section(new Section("S", "", "", "Stalls"));
    drawn.object(
        new VenueObject(
            "S-1",
            ObjectKind.SEAT,
            category,
            section,
            0,
            0,
            0,
            false,
            1,
            "Stalls-1",
            false,
            false));

    assertNeedsDisplayingVersion(drawn.build());
  }

  @Test
  void shouldAcceptCompanionSeatsOnlyFromTheirFeatureVersion() {
    VenueBuilder drawn = new VenueBuilder("House");
    int category = drawn.category(new Category("1", "All", "", false));
    int section = drawn.section(new Section("S", "", ""));
    drawn.object(
        new VenueObject(
            "S-1", ObjectKind.SEAT, category, section, 0, 0, 0, false, 1, "", true, false));

    assertNeedsDisplayingVersion(drawn.build());
  }

  @Test
  void shouldAcceptRestrictedViewsOnlyFromTheirFeatureVersion() {
    VenueBuilder drawn = new VenueBuilder("House");
    int category = drawn.category(new Category("1", "All", "", false));
    int section = drawn.section(new Section("S", "", ""));
    drawn.object(
        new VenueObject(
            "S-1", ObjectKind.SEAT, category, section, 0, 0, 0, false, 1, "", false, true));

    assertNeeds(VersionedFeature.RESTRICTED_VIEW.sinceVersion(), drawn.build());
  }

  @Test
  void shouldAcceptPolygonsOnlyFromTheirFeatureVersion() {
    VenueBuilder drawn = new VenueBuilder("House");
    int category = drawn.category(new Category("1", "All", "", false));
    int section = drawn.section(new Section("S", "", ""));
    drawn.object(new VenueObject("S-1", ObjectKind.SEAT, category, section, 0, 0, 0, false, 1));
    List<Outline.Point> corners =
        List.of(new Outline.Point(0, 0), new Outline.Point(4, 0), new Outline.Point(2, 3));
    drawn.decoration(new Decoration("Stage", 0, 0, 4, 3, "", corners));

    assertNeeds(VersionedFeature.RESTRICTED_VIEW.sinceVersion(), drawn.build());
  }

  private void assertNeedsDisplayingVersion(Venue drawn) {
    assertNeeds(VersionedFeature.DISPLAYED_LABELS.sinceVersion(), drawn);
  }

  private void assertNeeds(int featureVersion, Venue drawn) {
    Bytes bytes = Bytes.copyOf(VenueCodec.encode(drawn));
    StoreChartChunk chart = new StoreChartChunk(WORKSPACE, "opera", 1, 0, 1, bytes);

    shard.done(new SwitchFeatureVersion(featureVersion - 1));
    shard.rejected(chart, Rejection.BEHAVIOUR_TOO_OLD);
    shard.done(new SwitchFeatureVersion(featureVersion));

    assertThat(shard.done(chart)).isEqualTo(new ChartStored("opera", 1));
  }

  @Test
  void shouldRejectChunksOutOfOrder() {
    shard.done(piece(1, 0, 3, 0, 10));

    shard.rejected(piece(1, 2, 3, 10, 20), Rejection.CHART_CHUNK_UNEXPECTED);
    shard.rejected(piece(2, 1, 3, 10, 20), Rejection.CHART_CHUNK_UNEXPECTED);
    shard.rejected(piece(1, 1, 4, 10, 20), Rejection.CHART_CHUNK_UNEXPECTED);
    shard.done(piece(1, 1, 3, 10, 20));
    shard.rejected(piece(1, 1, 3, 10, 20), Rejection.CHART_CHUNK_UNEXPECTED);
  }

  @Test
  void shouldRestartWithANewUpload() {
    shard.done(piece(1, 0, 3, 0, 10));
    shard.done(piece(2, 0, 2, 0, 10));

    shard.rejected(piece(1, 1, 3, 10, 20), Rejection.CHART_CHUNK_UNEXPECTED);
    shard.done(piece(2, 1, 2, 10, venue.length));
  }

  @Test
  void shouldRestoreAnUnfinishedChartUpload() {
    shard.done(piece(1, 0, 2, 0, 10));

    EngineFixture restored = shard.restored();

    assertThat(restored.done(piece(1, 1, 2, 10, venue.length)))
        .isEqualTo(new ChartStored("opera", 1));
  }

  @Test
  void shouldRejectBytesThatAreNotAChart() {
    byte[] damaged = venue.clone();
    damaged[venue.length / 2] ^= 0x55;

    assertThat(
            shard.rejected(
                new StoreChartChunk(WORKSPACE, "opera", 1, 0, 1, Bytes.copyOf(damaged)),
                Rejection.CHART_UNREADABLE))
        .isEqualTo("opera");
    shard.rejected(piece(1, 0, 1, 0, venue.length - 1), Rejection.CHART_UNREADABLE);
  }

  @Test
  void shouldAcceptAChartWhoseCapacityOneOrderCanCount() {
    shard.storeChart("hall", areas(Limits.CHART_CAPACITY / 2, Limits.CHART_CAPACITY / 2));
    int event = shard.event("huge");
    int half = Limits.CHART_CAPACITY / 2;

    shard.done(
        EngineFixture.bookFree(
            "order-1",
            "bea",
            Selection.withQuantities(event, new int[] {0, 1}, new int[] {half, half})));

    assertThat(shard.view(event).quantityOf("bea")).isEqualTo(Limits.CHART_CAPACITY);
    assertThat(shard.view(event).fenced()).isFalse();
  }

  /** Two such areas sold to one buyer would be more people than an int counts. */
  @Test
  void shouldRejectAChartWithTooLargeACapacity() {
    Venue overflowing = areas(Integer.MAX_VALUE, Integer.MAX_VALUE);

    assertThat(shard.rejected(whole(overflowing), Rejection.CHART_TOO_LARGE)).contains("people");
    shard.rejected(whole(areas(Limits.CHART_CAPACITY, 1)), Rejection.CHART_TOO_LARGE);
  }

  /** Each category is searched in each section: a drawing of both would fill every replica. */
  @Test
  void shouldRejectAChartWithTooManyCategoriesOrSections() {
    VenueBuilder colourful = new VenueBuilder("Colourful");
    for (int category = 0; category <= Limits.CHART_CATEGORIES; category++) {
      colourful.category(new Category("c" + category, "", "", false));
    }
    VenueBuilder divided = new VenueBuilder("Divided");
    for (int section = 0; section <= Limits.CHART_SECTIONS; section++) {
      divided.section(new Section("s" + section, "", ""));
    }

    assertThat(shard.rejected(whole(colourful.build()), Rejection.CHART_TOO_LARGE))
        .contains("categories");
    assertThat(shard.rejected(whole(divided.build()), Rejection.CHART_TOO_LARGE))
        .contains("sections");
  }

  @Test
  void shouldAcceptAChartWithMaxCategoriesAndSections() {
    VenueBuilder venue = new VenueBuilder("Mosaic");
    for (int category = 0; category < Limits.CHART_CATEGORIES; category++) {
      venue.category(new Category("c" + category, "", "", false));
    }
    for (int section = 0; section < Limits.CHART_SECTIONS; section++) {
      venue.section(new Section("s" + section, "", ""));
      int category = section % Limits.CHART_CATEGORIES;
      venue.addRun(List.of(EngineFixture.seat("S-" + section, category, section, section)));
    }

    assertThat(shard.done(whole(venue.build()))).isEqualTo(new ChartStored("fields", 1));
  }

  private static Venue areas(int... capacities) {
    VenueBuilder venue = new VenueBuilder("Fields");
    int category = venue.category(new Category("field", "Field", "", false));
    int section = venue.section(new Section("", "", ""));
    for (int capacity : capacities) {
      String label = "Field " + (venue.build().objectCount() + 1);
      venue.object(
          new VenueObject(label, ObjectKind.AREA, category, section, 0, 0, 1, false, capacity));
    }
    return venue.build();
  }

  private static StoreChartChunk whole(Venue venue) {
    Bytes bytes = Bytes.copyOf(VenueCodec.encode(venue));
    return new StoreChartChunk(WORKSPACE, "fields", 1, 0, 1, bytes);
  }

  @Test
  void shouldRejectMalformedChunks() {
    shard.rejected(piece(1, 0, 0, 0, 10), Rejection.MALFORMED_COMMAND);
    shard.rejected(piece(1, -1, 1, 0, 10), Rejection.MALFORMED_COMMAND);
    shard.rejected(piece(1, 0, 1, 0, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        new StoreChartChunk(WORKSPACE, "no spaces", 1, 0, 1, SECRET), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        new StoreChartChunk("nobody", "opera", 1, 0, 1, SECRET), Rejection.WORKSPACE_UNKNOWN);
    Bytes tooLong = Bytes.copyOf(new byte[Limits.CHART_CHUNK_BYTES + 1]);
    shard.rejected(
        new StoreChartChunk(WORKSPACE, "opera", 1, 0, 1, tooLong), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldLimitPendingUploadBytesAndDropAbandonedUploads() {
    Bytes large = Bytes.copyOf(new byte[Limits.CHART_CHUNK_BYTES]);
    int fit = (int) (Limits.UPLOAD_BYTES / Limits.CHART_CHUNK_BYTES);
    for (int number = 0; number < fit; number++) {
      shard.done(new StoreChartChunk(WORKSPACE, "large" + number, 1, 0, 2, large));
    }
    StoreChartChunk oneMore = new StoreChartChunk(WORKSPACE, "opera", 1, 0, 2, large);

    assertThat(shard.rejected(oneMore, Rejection.TOO_MUCH_STATE)).isEqualTo("chart uploads");
    shard.done(new StoreChartChunk(WORKSPACE, "large0", 2, 0, 2, large));

    shard.now += Limits.UPLOAD_MILLIS + 1;
    shard.rejected(
        new StoreChartChunk(WORKSPACE, "large1", 1, 1, 2, large), Rejection.CHART_CHUNK_UNEXPECTED);
    shard.done(oneMore);
  }

  private StoreChartChunk piece(long upload, int chunk, int chunks, int from, int to) {
    Bytes bytes = Bytes.copyOf(Arrays.copyOfRange(venue, from, to));
    return new StoreChartChunk(WORKSPACE, "opera", upload, chunk, chunks, bytes);
  }
}
