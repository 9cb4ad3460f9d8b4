package io.seatkeeper.core.codec;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.IndexedVenue;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.StoredVenue;
import io.seatkeeper.core.state.VenueSummary;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/** A venue encoded by {@link VenueCodec}. */
public final class PackedVenue implements StoredVenue {
  private final Bytes bytes;
  private final VenueSummary summary;
  private volatile WeakReference<@Nullable IndexedVenue> opened = new WeakReference<>(null);

  /** Re-encodes the venue, so that snapshots contain this build's encoding. */
  public PackedVenue(Venue venue) {
    this(Bytes.copyOf(VenueCodec.encode(venue)), venue);
  }

  /** Wraps the bytes from which the venue was decoded. */
  public PackedVenue(Bytes bytes, Venue venue) {
    this.bytes = bytes;
    this.summary = VenueSummary.of(venue);
  }

  @Override
  public Bytes bytes() {
    return bytes;
  }

  @Override
  public VenueSummary summary() {
    return summary;
  }

  @Override
  public IndexedVenue open() {
    IndexedVenue cachedVenue = opened.get();
    if (cachedVenue == null) {
      Venue venue = VenueCodec.decode(bytes.toArray());
      cachedVenue = new IndexedVenue(venue, new BestAvailableSeatIndex(venue));
      opened = new WeakReference<>(cachedVenue);
    }
    return cachedVenue;
  }
}
