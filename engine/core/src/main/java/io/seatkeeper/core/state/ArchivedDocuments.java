package io.seatkeeper.core.state;

import io.seatkeeper.core.command.ArchiveCommand;
import java.util.List;

/**
 * The archived documents of one subject.
 *
 * @param prefixes the prefixes that have documents, by name
 */
public record ArchivedDocuments(
    String workspace, String subject, long contentHash, long highestRevision, List<Prefix> prefixes)
    implements Archive {
  public ArchivedDocuments {
    workspace = workspace.intern();
    prefixes = List.copyOf(prefixes);
  }

  public record Prefix(String name, int documents) {
    public Prefix {
      name = name.intern();
    }
  }

  @Override
  public String name() {
    return ArchiveCommand.nameOfDocuments(workspace, subject);
  }

  public int documentsIn(String prefix) {
    for (Prefix candidate : prefixes) {
      if (candidate.name.equals(prefix)) {
        return candidate.documents;
      }
    }
    return 0;
  }
}
