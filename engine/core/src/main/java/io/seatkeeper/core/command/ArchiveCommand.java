package io.seatkeeper.core.command;

import java.util.List;

/**
 * Commands that move finished data out of a shard's memory and back (ADR 0059). An archive is named
 * {@code group/<group>} or {@code documents/<workspace>/<subject>}.
 */
public sealed interface ArchiveCommand extends Command {
  String archive();

  /** The share of the archive's content in the state hash. */
  long contentHash();

  static String nameOfGroup(String group) {
    return "group/" + group;
  }

  static String nameOfDocuments(String workspace, String subject) {
    return "documents/" + workspace + "/" + subject;
  }

  /** Drops some data from memory, unless it is in use or has another hash. */
  sealed interface Drop extends ArchiveCommand {
    Drop withContentHash(long hash);
  }

  /** Archives the events and orders of a placement group. */
  record ArchiveGroup(String group, long contentHash) implements Drop {
    @Override
    public String archive() {
      return nameOfGroup(group);
    }

    @Override
    public Drop withContentHash(long hash) {
      return new ArchiveGroup(group, hash);
    }
  }

  /**
   * Archives the documents of one subject under some prefixes.
   *
   * @param subject see {@link #subjectOf}
   * @param folders the prefixes, such as {@code scan/}
   */
  record ArchiveDocuments(String workspace, String subject, List<String> folders, long contentHash)
      implements Drop {
    /** Separates a subject from the name of one of its documents under the same prefix. */
    public static final String PART = ".P";

    public ArchiveDocuments {
      folders = List.copyOf(folders);
    }

    /** {@code gala} for both {@code show/gala} and {@code scan/gala.P4f.0001}. */
    public static String subjectOf(String document) {
      int start = document.indexOf('/') + 1;
      int end = document.indexOf(PART, start);
      return document.substring(start, end < 0 ? document.length() : end);
    }

    /** A document's prefix, including the slash. */
    public static String prefixOf(String document) {
      return document.substring(0, document.indexOf('/') + 1);
    }

    @Override
    public String archive() {
      return nameOfDocuments(workspace, subject);
    }

    @Override
    public Drop withContentHash(long hash) {
      return new ArchiveDocuments(workspace, subject, folders, hash);
    }
  }

  /**
   * Uploads a chunk of an archive's file. The last one loads its content into memory, regardless of
   * limits.
   *
   * @param upload ties the chunks together
   * @param chunk 0 to {@code chunks - 1}, sent in order; duplicates are allowed
   */
  record UnarchiveChunk(
      String archive, long contentHash, long upload, int chunk, int chunks, Bytes bytes)
      implements ArchiveCommand {}
}
