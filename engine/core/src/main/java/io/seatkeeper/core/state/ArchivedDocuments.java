package io.seatkeeper.core.state;

import io.seatkeeper.core.command.ArchiveCommand;
import java.util.List;

/**
 * The archived documents of one subject.
 *
 * @param folders the prefixes that have documents, by name
 */
public record ArchivedDocuments(
    String workspace, String subject, long contentHash, long highestRevision, List<Folder> folders)
    implements Archive {
  public ArchivedDocuments {
    workspace = workspace.intern();
    folders = List.copyOf(folders);
  }

  public record Folder(String name, int documents) {
    public Folder {
      name = name.intern();
    }
  }

  @Override
  public String name() {
    return ArchiveCommand.nameOfDocuments(workspace, subject);
  }

  public int documentsIn(String folder) {
    for (Folder each : folders) {
      if (each.name.equals(folder)) {
        return each.documents;
      }
    }
    return 0;
  }
}
