package io.seatkeeper.core.state;

/** The in-memory summary of an archive, used to find its content and to verify its file. */
public sealed interface Archive permits ArchivedGroup, ArchivedDocuments {
  /** See {@link io.seatkeeper.core.command.ArchiveCommand}. */
  String name();

  /** The share that the content had in the state hash. */
  long contentHash();
}
