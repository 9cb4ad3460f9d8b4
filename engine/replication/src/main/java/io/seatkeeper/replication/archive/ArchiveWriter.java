package io.seatkeeper.replication.archive;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives in two steps: a majority writes the file, then one command drops the content. Between
 * them the content stays in use. If it changes, the command is rejected, and the file is left to
 * the scrubber. So a crash at any point needs no recovery.
 */
public final class ArchiveWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveWriter.class);
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final Shard shard;
  private final Function<Drop, @Nullable ArchiveContent> contents;
  private final ArchiveStore store;
  private final ArchivePeers peers;

  /**
   * @param contents copies what a command would archive
   */
  ArchiveWriter(
      Shard shard,
      Function<Drop, @Nullable ArchiveContent> contents,
      ArchiveStore store,
      ArchivePeers peers) {
    this.shard = shard;
    this.contents = contents;
    this.store = store;
    this.peers = peers;
  }

  /** See {@link Shard#archive}. */
  public boolean archive(Drop drop) throws InterruptedException {
    Drop command = writeOnMajority(drop);
    if (command == null) {
      return false;
    }
    try {
      Reply reply = shard.submit(Request.unkeyed(command)).get();
      shard.await(reply.token(), CATCH_UP).get();
      return reply.outcome() instanceof Outcome.Archived;
    } catch (ExecutionException e) {
      throw new ShardUnavailableException(NodeHealth.rootMessage(e));
    }
  }

  /** The first step. Gives the command for the second, or null if there is nothing to archive. */
  public @Nullable Drop writeOnMajority(Drop drop) throws InterruptedException {
    ArchiveContent content = contents.apply(drop);
    if (content == null) {
      return null;
    }
    long index = shard.status().index();
    Drop command = drop.withContentHash(content.archive().contentHash());
    write(content);
    if (!peers.storeOnMajority(index, command)) {
      throw new ShardUnavailableException("No majority has stored " + command.archive() + ".");
    }
    return command;
  }

  /** Handles {@link PeerMethod#STORE_ARCHIVE}. Each node writes the file from its own state. */
  public void storeForPeer(PeerReader request) throws InterruptedException, ExecutionException {
    long index = request.number();
    byte[] bytes = request.bytes();
    Drop command = (Drop) CommandCodec.decode(bytes, 0, bytes.length).command();
    CausalToken token = shard.status().token();
    shard
        .await(new CausalToken(token.incarnation(), token.group(), token.epoch(), index), CATCH_UP)
        .get();
    ArchiveContent content = contents.apply(command);
    if (content == null || content.archive().contentHash() != command.contentHash()) {
      throw new PeerRejectedException(command.archive() + " has changed.");
    }
    write(content);
  }

  private void write(ArchiveContent content) {
    try {
      store.verifyAndWrite(content);
    } catch (ClosedByInterruptException _) {
      throw new ShardUnavailableException("The node is stopping.");
    } catch (IOException e) {
      String problem = "Could not write the archive " + content.archive().name();
      LOG.warn("{}; its content stays in memory: {}", problem, NodeHealth.rootMessage(e));
      throw new ShardUnavailableException(problem + ".");
    }
  }
}
