package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.ChartReferenceMessage;
import io.seatkeeper.core.codec.wire.EventPartMessage;
import io.seatkeeper.core.codec.wire.GroupExportMessage;
import io.seatkeeper.core.codec.wire.RequestsPartMessage;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventStateSnapshot;
import io.seatkeeper.core.state.PlacementGroupContent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Decodes an exported placement group: a format byte, a {@code GroupExportMessage}, and a four-byte
 * big-endian CRC32C of both.
 */
public final class PlacementGroupExportDecoder {
  private static final int FORMAT = 1;
  private static final int CHECK_BYTES = 4;

  private final GroupExportMessage message;

  private PlacementGroupExportDecoder(GroupExportMessage message) {
    this.message = message;
  }

  /**
   * A chart that events of the group are pinned to.
   *
   * @param venueHash see {@link VenueCodec#hash}
   */
  public record ChartReference(String workspace, String chart, int version, long venueHash) {
    public static ChartReference of(ChartView chart) {
      return new ChartReference(
          chart.workspace(), chart.chart(), chart.version(), VenueCodec.hash(chart.venue()));
    }
  }

  public static byte[] write(PlacementGroupContent content) {
    GroupExportMessage.Builder message =
        GroupExportMessage.newBuilder().setGroup(content.group()).setEpoch(content.epoch());
    Map<VersionedChart, Venue> venues = new LinkedHashMap<>();
    for (ChartView chart : content.charts()) {
      venues.put(VersionedChart.of(chart), chart.venue());
      ChartReference reference = ChartReference.of(chart);
      message.addCharts(
          ChartReferenceMessage.newBuilder()
              .setWorkspace(reference.workspace())
              .setChart(reference.chart())
              .setVersion(reference.version())
              .setVenueHash(reference.venueHash()));
    }
    for (EventStateSnapshot event : content.events()) {
      Venue venue = venues.get(VersionedChart.of(event));
      if (venue == null) {
        throw new IllegalArgumentException("event " + event.number() + " has no chart");
      }
      message.addEvents(EventSnapshotWire.write(event, venue));
    }
    content.parked().forEach(token -> message.addParked(PlacementGroupSnapshotWire.write(token)));
    content.ended().forEach(token -> message.addEnded(PlacementGroupSnapshotWire.write(token)));
    content.orders().forEach(order -> message.addOrders(OrderWire.write(order)));
    message.setWallMillis(content.wallMillis());
    IdempotencySnapshotCollector.splitIntoParts(content.requests())
        .forEachRemaining(message::addRequests);
    byte[] envelope = ProtobufEnvelope.write(FORMAT, message.build());
    byte[] bytes = Arrays.copyOf(envelope, envelope.length + CHECK_BYTES);
    ByteBuffer.wrap(bytes).putInt(envelope.length, checksum(bytes));
    return bytes;
  }

  /**
   * Decodes an exported group.
   *
   * @throws UnknownFormatException when a newer build wrote it
   * @throws UnreadableException when the bytes are corrupt or malformed
   */
  public static PlacementGroupExportDecoder read(byte[] bytes) {
    if (bytes.length <= CHECK_BYTES) {
      throw new UnreadableException("a group of " + bytes.length + " bytes is cut short");
    }
    int length = bytes.length - CHECK_BYTES;
    if (ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes)) {
      throw new UnreadableException("a group is damaged: its check sum does not fit");
    }
    return new PlacementGroupExportDecoder(
        requireKnown(
            ProtobufEnvelope.read(
                "a group", FORMAT, GroupExportMessage.parser(), bytes, 0, length)));
  }

  public String group() {
    return message.getGroup();
  }

  /** The epoch of the move it was exported for. */
  public long epoch() {
    return message.getEpoch();
  }

  /** The charts that must be there before the group can become active. */
  public List<ChartReference> charts() {
    List<ChartReference> charts = new ArrayList<>();
    for (ChartReferenceMessage chart : message.getChartsList()) {
      requireKnown(chart);
      charts.add(
          new ChartReference(
              chart.getWorkspace(), chart.getChart(), chart.getVersion(), chart.getVenueHash()));
    }
    return charts;
  }

  /**
   * Decodes the group's content.
   *
   * @param charts those of {@link #charts}
   * @throws UnreadableException when it is inconsistent
   */
  public PlacementGroupContent content(List<ChartView> charts) {
    Map<VersionedChart, Venue> venues = new LinkedHashMap<>();
    charts.forEach(chart -> venues.put(VersionedChart.of(chart), chart.venue()));
    List<EventStateSnapshot> events = new ArrayList<>();
    for (EventPartMessage event : message.getEventsList()) {
      requireKnown(event);
      Venue venue =
          venues.get(
              new VersionedChart(event.getWorkspace(), event.getChart(), event.getChartVersion()));
      if (venue == null) {
        throw new UnreadableException("event " + event.getKey() + " of the group has no chart");
      }
      events.add(EventSnapshotWire.read(event, venue));
    }
    IdempotencySnapshotCollector requests = new IdempotencySnapshotCollector();
    for (RequestsPartMessage part : message.getRequestsList()) {
      requests.add(requireKnown(part));
    }
    return new PlacementGroupContent(
        message.getGroup(),
        message.getEpoch(),
        charts,
        events,
        PlacementGroupSnapshotWire.read(message.getParkedList()),
        PlacementGroupSnapshotWire.read(message.getEndedList()),
        OrderWire.read(message.getOrdersList()),
        message.getWallMillis(),
        requests.toSnapshot());
  }

  private static int checksum(byte[] bytes) {
    CRC32C check = new CRC32C();
    check.update(bytes, 0, bytes.length - CHECK_BYTES);
    return (int) check.getValue();
  }
}
