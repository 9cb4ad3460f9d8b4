package io.seatkeeper.server.events.pictures;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores event pictures under content-derived names, so duplicates are stored once and browser
 * caches never go stale. A picture arrives through the log, and is archived within a minute.
 */
public final class PictureStore {

  public static final DocumentKind<Bytes> KIND =
      new DocumentKind<>(
          "picture/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.IMMEDIATELY,
          QuotaClass.BULKY);

  /** The largest picture: the pages scale theirs down to a third of this. */
  static final int MAX_BYTES = 1 << 20;

  static final Pattern NAME = Pattern.compile("[0-9a-f]{32}\\.(jpeg|png|webp)");
  private static final int NAME_BYTES = 16;

  /** Uploading an older picture stores it again, which restarts its time until removal. */
  private static final long FRESH_MILLIS = Duration.ofHours(1).toMillis();

  private final Shard catalogue;
  private final CommandDispatcher dispatcher;
  private final TimeSource time;

  PictureStore(Shard catalogue, CommandDispatcher dispatcher, TimeSource time) {
    this.catalogue = catalogue;
    this.dispatcher = dispatcher;
    this.time = time;
  }

  /** An image format, detected by its magic bytes. */
  private enum Kind {
    JPEG,
    PNG,
    WEBP;

    static @Nullable Kind of(byte[] bytes) {
      if (matchesAt(bytes, 0, 0xFF, 0xD8, 0xFF)) {
        return JPEG;
      }
      if (matchesAt(bytes, 0, 0x89, 'P', 'N', 'G')) {
        return PNG;
      }
      return matchesAt(bytes, 0, 'R', 'I', 'F', 'F') && matchesAt(bytes, 8, 'W', 'E', 'B', 'P')
          ? WEBP
          : null;
    }

    @Nullable PictureSize readSize(byte[] bytes) {
      return switch (this) {
        case JPEG -> PictureSize.ofJpeg(bytes);
        case PNG -> PictureSize.ofPng(bytes);
        case WEBP -> PictureSize.ofWebp(bytes);
      };
    }

    private static boolean matchesAt(byte[] bytes, int at, int... values) {
      boolean same = bytes.length >= at + values.length;
      for (int value = 0; same && value < values.length; value++) {
        same = (bytes[at + value] & 0xFF) == values[value];
      }
      return same;
    }
  }

  /**
   * Stores a picture, and returns its name.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is unsupported or too large
   */
  String store(String workspace, byte[] bytes) throws InterruptedException {
    Kind kind = Kind.of(bytes);
    if (kind == null) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "This is not a JPEG, PNG or WebP picture. Save it in one of these formats.")
          .toException();
    }
    PictureSize size = kind.readSize(bytes);
    if (size != null && size.isTooLarge()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "This picture has "
                  + size
                  + " pixels, more than a phone can display. Make it smaller: a width of 2,000"
                  + " pixels is enough.")
          .toException();
    }
    String hash = HexFormat.of().formatHex(WorkspaceKeys.sha256().digest(bytes), 0, NAME_BYTES);
    String picture = hash + "." + kind.name().toLowerCase(Locale.ROOT);
    StoredDocument document =
        catalogue.read(view -> view.document(workspace, KIND.prefix() + picture));
    if (document == null || time.millis() - document.storedWallMillis() > FRESH_MILLIS) {
      dispatcher.submit(
          catalogue,
          Request.unkeyed(
              new StoreDocument(
                  workspace,
                  KIND.prefix() + picture,
                  StoreDocument.ANY_REVISION,
                  Bytes.copyOf(bytes))));
    }
    return picture;
  }

  public boolean contains(String workspace, String picture) {
    return NAME.matcher(picture).matches()
        && catalogue.read(view -> listNames(view, workspace, picture).contains(picture));
  }

  /** The names of a workspace's pictures that begin with a text. Reads no file. */
  public static Set<String> listNames(ShardView view, String workspace, String prefix) {
    return Stream.concat(
            view.indexes().residentDocuments(workspace, KIND.prefix() + prefix).stream()
                .map(document -> KIND.stripPrefix(document.name())),
            view.indexes().documentArchives(workspace, KIND.prefix() + prefix).stream()
                .map(ArchivedDocuments::subject))
        .collect(Collectors.toSet());
  }

  /** Returns a picture from any workspace; null if none has it. */
  public @Nullable Bytes readBytes(String picture) {
    StoredDocument storedDocument =
        NAME.matcher(picture).matches()
            ? catalogue.read(view -> {
              for (WorkspaceView workspace : view.workspaces()) {
                StoredDocument document =
                    view.document(workspace.workspace(), KIND.prefix() + picture);
                if (document != null) {
                  return document;
                }
              }
              return null;
            })
            : null;
    return storedDocument == null ? null : storedDocument.bytes();
  }

  static String contentTypeOf(String picture) {
    return "image/" + picture.substring(picture.indexOf('.') + 1);
  }
}
