package io.seatkeeper.replication.archive;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerWriter;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a shard's other members to write an archive's file, or for their copy of one. */
public final class ArchivePeers implements ArchiveStore.CopySource {
  private static final Logger LOG = LoggerFactory.getLogger(ArchivePeers.class);
  private static final long STORE_MILLIS = 30_000;
  private static final long FETCH_MILLIS = 3_000;

  private final String log;
  private final @Nullable PeerChannels channels;
  private final Supplier<List<Member>> members;

  /** A member of the shard. */
  public record Member(String address, boolean voter, boolean self) {}

  /**
   * @param channels null for a standalone node
   */
  public ArchivePeers(String log, @Nullable PeerChannels channels, Supplier<List<Member>> members) {
    this.log = log;
    this.channels = channels;
    this.members = members;
  }

  /**
   * Waits until a majority of the voters has a file, this node included; false if it does not.
   *
   * @param index a log index at which the content is as the command states
   */
  boolean storeOnMajority(long index, Drop command) throws InterruptedException {
    if (channels == null) {
      return true;
    }
    byte[] request =
        new PeerWriter()
            .text(log)
            .number(index)
            .bytes(CommandCodec.encode(Request.unkeyed(command)))
            .toBytes();
    List<Member> voters = members.get().stream().filter(Member::voter).toList();
    BlockingQueue<Boolean> responses = new LinkedBlockingQueue<>();
    for (Member voter : voters) {
      if (voter.self) {
        responses.add(true);
      } else {
        var _ =
            channels
                .call(voter.address, PeerMethod.STORE_ARCHIVE, request, STORE_MILLIS)
                .whenComplete((_, failure) -> responses.add(failure == null));
      }
    }
    int acksNeeded = voters.size() / 2 + 1;
    for (int left = voters.size(); acksNeeded > 0 && left >= acksNeeded; left--) {
      acksNeeded -= responses.take() ? 1 : 0;
    }
    return acksNeeded == 0;
  }

  @Override
  public byte @Nullable [] fetch(Archive archive) {
    for (Member member : members.get()) {
      try {
        if (channels != null && !member.self) {
          return ArchiveFolder.verifyBytes(archive, download(channels, member, archive));
        }
      } catch (CompletionException | UnreadableException e) {
        LOG.debug("{} has no copy of {}: {}", member.address, archive.name(), e.getMessage());
      }
    }
    return null;
  }

  private byte[] download(PeerChannels peers, Member from, Archive archive) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    byte[] piece;
    do {
      byte[] request =
          new PeerWriter()
              .text(log)
              .text("audit")
              .text(ArchiveFolder.relativePath(archive))
              .number(file.size())
              .toBytes();
      piece = peers.call(from.address, PeerMethod.FETCH, request, FETCH_MILLIS).join();
      file.writeBytes(piece);
    } while (piece.length > 0);
    return file.toByteArray();
  }
}
