package io.seatkeeper.server.accounting.sqlsnapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteDownloadTest {
  @TempDir Path directory;

  @Test
  void shouldSendTheExactFileWhenTheResponseBeginsBeforeItIsWritten() throws IOException {
    Path folder = directory.resolve("snapshot");
    Semaphore responseBegun = new Semaphore(0);
    Semaphore ended = new Semaphore(0);
    SqliteDownload download =
        SqliteDownload.start(
            folder,
            false,
            sql -> {
              responseBegun.acquireUninterruptibly();
              sql.update("CREATE TABLE filler AS SELECT randomblob(600000) AS bytes");
            },
            ended::release);
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try {
      received.writeBytes(download.nextChunk());
      assertThat(received.size()).as("the keep-alive byte").isOne();
      responseBegun.release();
      while (!download.isFinished()) {
        received.writeBytes(download.nextChunk());
      }

      assertThat(received.toByteArray())
          .isEqualTo(Files.readAllBytes(folder.resolve("download.db")));
    } finally {
      responseBegun.release();
      download.cancel();
      ended.acquireUninterruptibly();
    }
  }
}
