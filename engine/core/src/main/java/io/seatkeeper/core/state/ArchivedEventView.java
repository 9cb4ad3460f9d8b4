package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.waitinglist.WaitingListView;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An archived event. Its file is read only for what its summary does not have. */
final class ArchivedEventView implements EventView {
  private final ArchivedGroup group;
  private final ArchivedGroup.Event summary;
  private final StoredChart chart;
  private final Supplier<ArchiveSource> source;
  private ArchiveSource.@Nullable EventHeader header;
  private @Nullable EventView content;
  private @Nullable List<PromoCodeUsage> codesUsed;
  private @Nullable TicketCounts tickets;

  ArchivedEventView(
      ArchivedGroup group,
      ArchivedGroup.Event summary,
      StoredChart chart,
      Supplier<ArchiveSource> source) {
    this.group = group;
    this.summary = summary;
    this.chart = chart;
    this.source = source;
  }

  private EventView content() {
    if (content == null) {
      content = source.get().event(group, summary.number(), chart);
    }
    return content;
  }

  private ArchiveSource.EventHeader header() {
    if (header == null) {
      header = source.get().header(group, summary.number(), chart);
    }
    return header;
  }

  @Override
  public int event() {
    return summary.number();
  }

  @Override
  public String key() {
    return summary.key();
  }

  @Override
  public String workspace() {
    return summary.workspace();
  }

  @Override
  public String group() {
    return group.group();
  }

  @Override
  public String name() {
    return summary.name();
  }

  @Override
  public String chart() {
    return summary.chart();
  }

  @Override
  public int chartVersion() {
    return summary.chartVersion();
  }

  @Override
  public boolean archived() {
    return true;
  }

  @Override
  public boolean fenced() {
    return false;
  }

  @Override
  public Venue venue() {
    return content == null ? chart.open().venue() : content.venue();
  }

  @Override
  public EventSettings settings() {
    return header().settings();
  }

  @Override
  public EventSale sale() {
    return header().sale();
  }

  @Override
  public Prices prices() {
    return content().prices();
  }

  @Override
  public WaitingListView waitingList() {
    return content().waitingList();
  }

  @Override
  public List<ReturnIndex.Offer> returnOffers() {
    return List.of();
  }

  @Override
  public @Nullable WaitingRoomView room() {
    return content().room();
  }

  @Override
  public long version() {
    return header().version();
  }

  @Override
  public long createdWallMillis() {
    return header().createdWallMillis();
  }

  @Override
  public InventoryCounts counts() {
    return content().counts();
  }

  @Override
  public long freeToPublic() {
    return content().freeToPublic();
  }

  @Override
  public int statusCode(int object) {
    return content().statusCode(object);
  }

  @Override
  public String statusName(int statusCode) {
    return content().statusName(statusCode);
  }

  @Override
  public int statusCodeCount() {
    return content().statusCodeCount();
  }

  @Override
  public byte stateByte(int object) {
    return content().stateByte(object);
  }

  @Override
  public boolean forSale(int object) {
    return content().forSale(object);
  }

  @Override
  public String blockReason(int object) {
    return content().blockReason(object);
  }

  @Override
  public String channel(int object) {
    return content().channel(object);
  }

  @Override
  public boolean hasChannel(String name) {
    return content().hasChannel(name);
  }

  @Override
  public String extraData(int object) {
    return content().extraData(object);
  }

  @Override
  public long token(int object) {
    return content().token(object);
  }

  @Override
  public String order(int object) {
    return content().order(object);
  }

  @Override
  public int areaHeld(int object) {
    return content().areaHeld(object);
  }

  @Override
  public int areaBooked(int object) {
    return content().areaBooked(object);
  }

  @Override
  public List<AllotmentView> allotments(int object) {
    return content().allotments(object);
  }

  @Override
  public List<AreaShareView> areaShares(int object) {
    return content().areaShares(object);
  }

  @Override
  public int bookedInAllotment(int object, String channel, String reference) {
    return content().bookedInAllotment(object, channel, reference);
  }

  @Override
  public int bookedBy(int object, String reference) {
    return content().bookedBy(object, reference);
  }

  @Override
  public int quantityOf(String buyer) {
    return content().quantityOf(buyer);
  }

  @Override
  public List<PromoCodeUsage> codesUsed() {
    if (codesUsed == null) {
      PromoCodeUsageTable codes = new PromoCodeUsageTable();
      source.get().orders(group).forEach(codes::addOrder);
      codesUsed = codes.usageIn(summary.number());
    }
    return codesUsed;
  }

  @Override
  public int ticketsOrdered(String ticketType) {
    if (tickets == null) {
      tickets = new TicketCounts();
      for (OrderView order : source.get().orders(group)) {
        tickets.add(OrderTable.tieredLines(order));
      }
    }
    return tickets.count(summary.number(), ticketType);
  }
}
