package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;

/**
 * Prepares the directory of a new log with its initial voters.
 *
 * <p>The library keeps them only in memory until a leader writes its first entry. A node that
 * stopped before then would be left with a log without members, which could never elect a leader.
 */
final class InitialRaftConfiguration {
  private static final String NEXT = ".next";

  private InitialRaftConfiguration() {}

  /** Creates the directory atomically, unless it exists. */
  static void write(Path raft, RaftGroupId log, List<RaftPeer> members) throws IOException {
    String name = log.getUuid().toString();
    Path place = raft.resolve(name);
    if (Files.exists(place)) {
      return;
    }
    Path next = raft.resolve(name + NEXT);
    DurableFiles.deleteTree(next);
    DurableFiles.createDirectories(next);
    try (RaftStorage storage =
        RaftStorage.newBuilder()
            .setDirectory(next.toFile())
            .setOption(RaftStorage.StartupOption.FORMAT)
            .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
            .setStorageFreeSpaceMin(SizeInBytes.ZERO)
            .build()) {
      storage.initialize();
      DurableFiles.replace(
          storage.getStorageDir().getCurrentDir().toPath().resolve("raft-meta.conf"),
          encodeEntry(members));
    }
    DurableFiles.syncDirectories(next);
    DurableFiles.rename(next, place);
  }

  /** The members in Ratis's format. The first leader's entry 0 lists the same ones. */
  private static byte[] encodeEntry(List<RaftPeer> members) {
    return LogEntryProto.newBuilder()
        .setIndex(0)
        .setConfigurationEntry(
            RaftConfigurationProto.newBuilder()
                .addAllPeers(members.stream().map(RaftPeer::getRaftPeerProto).toList()))
        .build()
        .toByteArray();
  }
}
