package io.seatkeeper.server.cellcalls;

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
    byte[] gzipBytes = Gzip.compress(content);
    return IntStream.range(0, Math.ceilDiv(gzipBytes.length, CHUNK_BYTES))
        .mapToObj(chunk ->
            MoveParticipant.newDocument(
                workspace,
                prefix + String.format(Locale.ROOT, "%04d", chunk),
                Arrays.copyOfRange(
                    gzipBytes,
                    chunk * CHUNK_BYTES,
                    Math.min(gzipBytes.length, (chunk + 1) * CHUNK_BYTES))))
        .toList();
  }

  public Optional<byte[]> read(Shard shard) {
    ByteArrayOutputStream gzipBytes = new ByteArrayOutputStream();
    shard
        .read(view -> view.documents(workspace, prefix))
        .forEach(chunk -> gzipBytes.writeBytes(chunk.bytes().toArray()));
    return gzipBytes.size() == 0
        ? Optional.empty()
        : Optional.of(Gzip.decompress(gzipBytes.toByteArray()));
  }
}
