package io.seatkeeper.server.cells;

import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import io.seatkeeper.server.state.commands.ShardProvisioner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The versions of all seating charts, which never change once stored. */
final class GlobalCharts implements GlobalData {
  private final Shard catalogue;
  private final IdempotentCommandSender sender;
  private long listedRevision = -1;
  private Listing listing = Listing.of(List.of());

  GlobalCharts(Shard catalogue, IdempotentCommandSender sender) {
    this.catalogue = catalogue;
    this.sender = sender;
  }

  @Override
  public String name() {
    return "charts";
  }

  @Override
  public synchronized Listing list() {
    long revision = catalogue.read(GlobalCharts::revisionOf);
    if (revision != listedRevision) {
      listing = Listing.of(catalogue.read(GlobalCharts::itemsOf));
      listedRevision = revision;
    }
    return listing;
  }

  /** An upload raises a chart's newest version, and a removal only lowers the count. */
  private static long revisionOf(ShardView view) {
    long uploads =
        view.workspaces().stream()
            .flatMap(workspace -> view.charts(workspace.workspace()).stream())
            .mapToLong(ChartView::version)
            .sum();
    return (uploads << Integer.SIZE) + view.indexes().usage().chartVersions();
  }

  private static List<Item> itemsOf(ShardView view) {
    return view.workspaces().stream()
        .flatMap(workspace -> view.charts(workspace.workspace()).stream())
        .flatMap(newest -> view.chartVersions(newest.workspace(), newest.chart()).stream())
        .map(chart -> new Item(chart.workspace(), chart.chart() + "/" + chart.version(), 0))
        .toList();
  }

  @Override
  public byte @Nullable [] read(Item item) {
    ChartView chart =
        catalogue.read(view -> view.chart(item.workspace(), keyOf(item), versionOf(item)));
    return chart == null ? null : VenueCodec.encode(chart.venue());
  }

  @Override
  public void store(Item item, byte[] content) throws InterruptedException {
    new ShardProvisioner(sender)
        .copyChart(
            catalogue,
            new ChartView(
                item.workspace(), keyOf(item), versionOf(item), VenueCodec.decode(content)));
  }

  @Override
  public void remove(Item item) throws InterruptedException {
    // An event may have started to use it just after the primary cell checked.
    var _ =
        CommandDispatcher.tryRun(
            () ->
                sender.send(
                    catalogue,
                    new Command.RemoveChartVersion(item.workspace(), keyOf(item), versionOf(item))),
            Rejection.CHART_VERSION_IN_USE);
  }

  private static String keyOf(Item item) {
    return item.name().substring(0, item.name().indexOf('/'));
  }

  private static int versionOf(Item item) {
    return Integer.parseInt(item.name().substring(item.name().indexOf('/') + 1));
  }
}
