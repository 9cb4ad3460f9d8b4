package io.seatkeeper.server.lifecycle;

/** The entity that a document belongs to, which determines the rest of its name. */
public sealed interface DocumentOwner {

  /** An event, by its key, which another event may reuse after a deletion. */
  record EventKey(OnNewDate onNewDate, OnDeletion onDeletion) implements DocumentOwner {}

  /** An event, by its permanent number. The document outlives the event. */
  record EventNumber() implements DocumentOwner {}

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
