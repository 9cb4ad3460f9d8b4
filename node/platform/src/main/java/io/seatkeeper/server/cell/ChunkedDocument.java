package io.seatkeeper.server.cell;

import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.network.Gzip;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compressed content of any size, stored in numbered documents that each fit into a log entry. */
public record ChunkedDocument(String workspace, String prefix) {
  private static final int CHUNK_BYTES = 500_000;

  public List<StoredDocument> split(byte[] content) {
    byte[] compressed = Gzip.compress(content);
    return IntStream.range(0, Math.ceilDiv(compressed.length, CHUNK_BYTES))
        .mapToObj(
            chunk ->
                MoveParticipant.newDocument(
                    workspace,
                    prefix + String.format(Locale.ROOT, "%04d", chunk),
                    Arrays.copyOfRange(
                        compressed,
                        chunk * CHUNK_BYTES,
                        Math.min(compressed.length, (chunk + 1) * CHUNK_BYTES))))
        .toList();
  }

  public Optional<byte[]> read(Shard shard) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    shard
        .read(view -> view.documents(workspace, prefix))
        .forEach(chunk -> compressed.writeBytes(chunk.bytes().toArray()));
    return compressed.size() == 0
        ? Optional.empty()
        : Optional.of(Gzip.decompress(compressed.toByteArray()));
  }
}
