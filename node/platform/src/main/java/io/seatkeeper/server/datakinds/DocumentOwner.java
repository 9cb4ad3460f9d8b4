package io.seatkeeper.server.datakinds;

import io.seatkeeper.core.state.EventOrigin;
import io.seatkeeper.core.state.StoredDocument;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The entity that a document belongs to, which determines the rest of its name. */
public sealed interface DocumentOwner {

  /** An event, by its key, which another event may reuse after a deletion. */
  record EventKey(OnNewDate onNewDate, OnDeletion onDeletion) implements DocumentOwner {}

  /** An event, by its permanent number. The document outlives the event. */
  record EventNumber() implements DocumentOwner {}

  /**
   * A placement group, with which the document moves between cells.
   *
   * @param groupOf returns null for those of the kind's documents that belong to none
   */
  record Group(Function<StoredDocument, @Nullable String> groupOf) implements DocumentOwner {
    /** For names that start with the group and a dot. */
    public static final Group IN_NAME =
        new Group(document -> document.name().contains(".") ? firstPartOf(document.name()) : null);
  }

  /** The part of a document's name between its prefix and the first dot. */
  static String firstPartOf(String name) {
    return EventOrigin.groupOf(name.substring(name.indexOf('/') + 1));
  }

  /** A seating chart, by its key. */
  record Chart() implements DocumentOwner {}

  /** The workspace, under any name. */
  record Workspace() implements DocumentOwner {}

  /** The whole cluster. Any workspace may hold the document. */
  record Cluster() implements DocumentOwner {}

  /** The effect of copying an event to another date. */
  enum OnNewDate {
    COPY,
    SKIP,
    /** Adapted to the new date by code of its own. */
    CUSTOM
  }

  /** The effect of deleting an event. */
  enum OnDeletion {
    /** Deleted, undeleted and purged with the event. */
    DELETE,
    /** Left in place, so that it applies to the next event with the key. */
    KEEP
  }
}
