package io.seatkeeper.server.state.purged;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.DeletedEvents.Name;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.ChunkedDocument;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The events that were purged in another cell, and arrived here with their group. */
public record ImportedPurgedEvents(Shard catalogue) implements DeletedEvents {
  /** One document per event, named after its number. */
  public static final DocumentKind<Bytes> HEADERS =
      new DocumentKind<>(
          "purged/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.EventNumber(),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  public static final DocumentKind<Bytes> PARTS =
      new DocumentKind<>(
          "purgedorders/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.EventNumber(),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.IMMEDIATELY,
          QuotaClass.NORMAL);

  private record Header(Name name, int parts) {
    static Header parse(StoredDocument document) {
      PeerReader content = new PeerReader(document.bytes().toArray());
      return new Header(
          new Name(
              document.workspace(),
              content.text(),
              Integer.parseInt(HEADERS.stripPrefix(document.name()))),
          Math.toIntExact(content.number()));
    }
  }

  /** The header comes last, so that an event is listed only once it can be read. */
  public static List<StoredDocument> export(DeletedEvents source, Name event) {
    List<StoredDocument> documents = new ArrayList<>();
    int parts = source.partCount(event);
    for (int part = 0; part < parts; part++) {
      documents.addAll(
          partOf(event, part)
              .split(
                  new PeerWriter()
                      .list(source.readFrames(event, part), PeerWriter::bytes)
                      .toBytes()));
    }
    documents.add(
        MoveParticipant.newDocument(
            event.workspace(),
            HEADERS.prefix() + event.number(),
            new PeerWriter().text(event.key()).number(parts).toBytes()));
    return documents;
  }

  private static ChunkedDocument partOf(Name event, int part) {
    return new ChunkedDocument(
        event.workspace(), PARTS.prefix() + event.number() + ".P" + part + ".");
  }

  @Override
  public List<Name> matching(Predicate<Name> filter) {
    return DocumentMirror.listResident(catalogue, HEADERS.prefix()).stream()
        .map(document -> Header.parse(document).name)
        .filter(filter)
        .sorted(Comparator.comparingInt(Name::number).reversed())
        .toList();
  }

  @Override
  public @Nullable Name findByNumber(int number) {
    return findHeader(number).map(Header::name).orElse(null);
  }

  private Optional<Header> findHeader(int number) {
    return catalogue.read(view ->
        view.workspaces().stream()
            .flatMap(workspace ->
                Stream.ofNullable(
                    view.indexes()
                        .residentDocument(workspace.workspace(), HEADERS.prefix() + number)))
            .findFirst()
            .map(Header::parse));
  }

  @Override
  public int partCount(Name event) {
    return findHeader(event.number()).orElseThrow(CellMoves::unsettled).parts;
  }

  @Override
  public List<byte[]> readFrames(Name event, int part) {
    return new PeerReader(partOf(event, part).read(catalogue).orElseThrow(CellMoves::unsettled))
        .list(PeerReader::bytes);
  }
}
