package io.seatkeeper.replication.audit;

import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.DeletedEvents.Name;
import io.seatkeeper.replication.snapshot.SnapshotFile;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the final state of deleted events: one file per part, named {@code
 * workspace~key~number~part}.
 *
 * <p>A file is durable before the next snapshot is. A node that stops before then reapplies the
 * deletion and writes the same file.
 */
final class DeletedEventFiles {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedEventFiles.class);
  private static final String SEPARATOR = "~";

  private final Path root;

  /** The events that have a first part, by number, the latest first. */
  private final Map<Integer, Name> names = new ConcurrentSkipListMap<>(Comparator.reverseOrder());

  DeletedEventFiles(Path auditRoot) throws IOException {
    this.root = folder(auditRoot);
    for (Part part : listParts()) {
      if (part.first) {
        names.put(part.event.number(), part.event);
      }
    }
  }

  static Path folder(Path auditRoot) {
    return auditRoot.resolve("deleted");
  }

  /** The files of some events: those that exist, and those with the given names. */
  List<Path> files(IntPredicate filter, List<String> expected) throws IOException {
    return Stream.concat(
            listParts().stream(), expected.stream().map(root::resolve).flatMap(Part::of))
        .filter(part -> filter.test(part.event.number()))
        .map(Part::file)
        .distinct()
        .toList();
  }

  void write(DeletedEvent event) throws IOException {
    Name name = new Name(event.workspace(), event.key(), event.number());
    DurableFiles.createDirectory(root);
    for (int part = 0; part < event.partCount(); part++) {
      try {
        var snapshot = SnapshotCodec.of(event, part);
        SnapshotFile.write(file(name, part), sink -> snapshot.writeFrames(sink::frame));
      } catch (RuntimeException e) {
        // A fenced event may not hang together; every node would stop at its deletion for ever.
        LOG.error("Could not archive orders of the deleted event {}", event.key(), e);
      }
    }
    DurableFiles.syncDirectory(root);
    if (Files.exists(file(name, 0))) {
      names.put(name.number(), name);
    }
  }

  void deleteIf(IntPredicate filter) throws IOException {
    for (Part part : listParts()) {
      if (filter.test(part.event().number())) {
        names.remove(part.event().number());
        Files.delete(part.file());
      }
    }
  }

  /** A file of an event; each event has one that is its first. */
  private record Part(Path file, Name event, boolean first) {
    static Stream<Part> of(Path file) {
      String[] words = String.valueOf(file.getFileName()).split(SEPARATOR, -1);
      return words.length == 4
          ? Stream.of(
              new Part(
                  file,
                  new Name(words[0], words[1], Integer.parseInt(words[2])),
                  words[3].equals("0")))
          : Stream.empty();
    }
  }

  private List<Part> listParts() throws IOException {
    return DurableFiles.list(root).stream().flatMap(Part::of).toList();
  }

  /** Reads the files, after waiting for those that are still to be written. */
  DeletedEvents reader(Runnable awaitWritten) {
    return new Reader(awaitWritten);
  }

  private final class Reader implements DeletedEvents {
    private final Runnable awaitWritten;

    Reader(Runnable awaitWritten) {
      this.awaitWritten = awaitWritten;
    }

    @Override
    public List<Name> matching(Predicate<Name> filter) {
      awaitWritten.run();
      return names.values().stream().filter(filter).toList();
    }

    @Override
    public @Nullable Name findByNumber(int number) {
      awaitWritten.run();
      return names.get(number);
    }

    @Override
    public int partCount(Name event) {
      int parts = 1;
      while (Files.exists(file(event, parts))) {
        parts++;
      }
      return parts;
    }

    @Override
    public List<byte[]> readFrames(Name event, int part) {
      try (SnapshotFile.Reader reader = new SnapshotFile.Reader(file(event, part))) {
        List<byte[]> frames = new ArrayList<>();
        for (byte[] frame = reader.nextFrame(); frame != null; frame = reader.nextFrame()) {
          frames.add(frame);
        }
        return frames;
      } catch (IOException e) {
        throw new UncheckedIOException("the deleted event " + event.key() + " cannot be read", e);
      }
    }
  }

  private Path file(Name event, int part) {
    return root.resolve(
        String.join(
            SEPARATOR,
            event.workspace(),
            event.key(),
            Integer.toString(event.number()),
            Integer.toString(part)));
  }
}
