package io.seatkeeper.replication.storage;

import io.seatkeeper.replication.time.TimeSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Saves the tail of a log as a separate log file before it is truncated. */
final class TruncatedLogTailArchive {
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");

  private TruncatedLogTailArchive() {}

  private record Segment(long start, Path file) {}

  /**
   * Copies every entry from an index on that is in the files.
   *
   * @param folder where the copy goes
   * @return the copy
   */
  static Path save(Path log, long from, Path folder) throws IOException {
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    buffer.writeBytes(LogEntryScanner.HEADER);
    for (Segment segment : segmentsFrom(log, from)) {
      byte[] bytes = Files.readAllBytes(segment.file());
      LogEntryScanner scanner = new LogEntryScanner(bytes);
      if (!scanner.hasHeader()) {
        continue;
      }
      int begin = scanner.position();
      for (long index = segment.start(); scanner.nextEntry(index); index++) {
        if (index < from) {
          begin = scanner.position();
        }
      }
      buffer.write(bytes, begin, scanner.position() - begin);
    }
    DurableFiles.createDirectories(folder);
    String time =
        TimeSource.SYSTEM.instant().truncatedTo(ChronoUnit.MILLIS).toString().replace(':', '-');
    Path copy = folder.resolve("log_" + from + "_" + time);
    DurableFiles.replace(copy, buffer.toByteArray());
    return copy;
  }

  /** The files that have entries from an index on, in order. */
  private static List<Segment> segmentsFrom(Path log, long index) throws IOException {
    List<Segment> segments = segments(log);
    int first = 0;
    while (first + 1 < segments.size() && segments.get(first + 1).start() <= index) {
      first++;
    }
    return segments.subList(first, segments.size());
  }

  private static List<Segment> segments(Path log) throws IOException {
    try (Stream<Path> files = Files.list(log)) {
      return files
          .<Segment>mapMulti((file, sink) -> {
            Matcher name = SEGMENT.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
              sink.accept(new Segment(Long.parseLong(name.group(1)), file));
            }
          })
          .sorted(Comparator.comparingLong(Segment::start))
          .toList();
    }
  }
}
