package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.events.pictures.PictureStore;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import io.seatkeeper.testsupport.Until;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Archives at once what the archive task would leave in memory for weeks. */
public final class TestArchives {
  private static final List<String> FOLDERS =
      List.of("show/", "scan/", "taxes/", "wording/", "ways/", "codes/", "asked/", "doors/");

  private TestArchives() {}

  /** Archives an event's group, unless the engine finds it in use; true if it did. */
  public static boolean group(TestServer server, String event) {
    Shard shard = server.router().shardWithEvent(event);
    return shard != null && archive(shard, new ArchiveGroup(EventDirectory.groupOf(event), 0));
  }

  /** Archives the documents under an event's key and number. */
  public static void documents(TestServer server, String event) {
    Shard shard = server.router().shardWithEvent(event);
    List<ArchiveDocuments> commands =
        shard == null ? List.of() : shard.read(view -> documentsOf(view.eventByKey(event)));
    commands.forEach(command -> archive(server.shard(), command));
  }

  private static List<ArchiveDocuments> documentsOf(@Nullable EventView event) {
    return event == null
        ? List.of()
        : Stream.of(event.key(), Integer.toString(event.event()))
            .map(subject -> new ArchiveDocuments(event.workspace(), subject, FOLDERS, 0))
            .toList();
  }

  /** Archives every picture, as the archive task does in its next round. */
  public static void pictures(TestServer server) {
    Until.holds(
        "the pictures are archived",
        () -> {
          List<StoredDocument> resident =
              DocumentMirror.listResident(server.shard(), PictureStore.KIND.prefix());
          for (StoredDocument picture : resident) {
            String subject = ArchiveDocuments.subjectOf(picture.name());
            archive(
                server.shard(),
                new ArchiveDocuments(
                    picture.workspace(), subject, List.of(PictureStore.KIND.prefix()), 0));
          }
          return resident.isEmpty();
        });
  }

  /** Archives an event and its documents, which must be possible. */
  public static void all(TestServer server, String event) {
    assertThat(group(server, event)).as("%s is archived", event).isTrue();
    documents(server, event);
  }

  public static boolean isArchived(TestServer server, String event) {
    Shard shard = Objects.requireNonNull(server.router().shardWithEvent(event));
    return shard.read(view -> Objects.requireNonNull(view.eventByKey(event)).archived());
  }

  private static boolean archive(Shard shard, Drop command) {
    try {
      return shard.archive(command);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }
}
