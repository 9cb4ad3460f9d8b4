package io.seatkeeper.server.cells;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One type of data that the primary cell owns and the others copy. Methods may block. */
public interface GlobalData {
  /** Sent between cells, so it never changes. */
  String name();

  /** This cell's items. Cheap while nothing changes. */
  Listing list();

  /** Returns null if the item is gone. */
  byte @Nullable [] read(Item item);

  void store(Item item, byte[] content) throws InterruptedException;

  void remove(Item item) throws InterruptedException;

  /**
   * The unit of copying.
   *
   * @param hash of its content; 0 if the name determines the content
   */
  @Json
  record Item(String workspace, String name, long hash) {
    static Item of(String workspace, String name, byte[] content) {
      return new Item(workspace, name, hashOf(content));
    }

    String path() {
      return workspace + "/" + name;
    }
  }

  /**
   * A cell's items of one type.
   *
   * @param digest equal in two cells if they have the same items, in any order
   */
  record Listing(List<Item> items, long digest) {
    static Listing of(List<Item> items) {
      return new Listing(
          List.copyOf(items),
          items.stream()
              .mapToLong(item -> hashOf((item.path() + " " + item.hash).getBytes(UTF_8)))
              .sum());
    }
  }

  private static long hashOf(byte[] content) {
    return ByteBuffer.wrap(WorkspaceKeys.sha256().digest(content)).getLong();
  }
}
