package io.seatkeeper.server.events.pictures;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.cache.BoundedCache;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Scales each stored picture once. Not for event loops. */
public final class ThumbnailCache {
  /** A few megabytes. */
  private static final int CAPACITY = 256;

  private final PictureStore pictures;
  private final Map<String, Optional<Thumbnail>> cache = BoundedCache.of(CAPACITY);

  public ThumbnailCache(PictureStore pictures) {
    this.pictures = pictures;
  }

  /**
   * Empty if there is no such picture, or it cannot be read: a ticket matters more than its images.
   */
  public Optional<Thumbnail> find(@Nullable String picture, Thumbnail.Size size) {
    try {
      return picture == null || picture.isEmpty() ? Optional.empty() : load(picture, size);
    } catch (ArchiveDamagedException _) {
      return Optional.empty();
    }
  }

  public Optional<Thumbnail> poster(@Nullable String picture) {
    return find(picture, Thumbnail.Size.POSTER);
  }

  private synchronized Optional<Thumbnail> load(String picture, Thumbnail.Size size) {
    String name = size.nameOf(picture);
    Optional<Thumbnail> thumbnail = cache.get(name);
    if (thumbnail == null) {
      Bytes bytes = pictures.readBytes(picture);
      if (bytes == null) {
        // A missing picture is not remembered: it may be on its way from another cell.
        return Optional.empty();
      }
      thumbnail = Thumbnail.of(picture, bytes, size);
      cache.put(name, thumbnail);
    }
    return thumbnail;
  }
}
