package io.seatkeeper.core.state;

/** What stays in memory of archived data: enough to find it, and to verify its file. */
public sealed interface Archive permits ArchivedGroup, ArchivedDocuments {
  /** See {@link io.seatkeeper.core.command.ArchiveCommand}. */
  String name();

  /** The share that the content had in the state hash. */
  long contentHash();
}
