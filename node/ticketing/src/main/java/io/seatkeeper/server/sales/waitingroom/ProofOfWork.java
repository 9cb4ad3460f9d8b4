package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;

/**
 * The proof of work for joining a queue without a shop's signature: {@value #ANSWERS} numbers, each
 * giving a hash with as many leading zeros as the waiting room requires. Several small searches
 * take about the same time for everyone; one large search does not.
 */
public final class ProofOfWork {
  public static final int ANSWERS = 8;

  private ProofOfWork() {}

  /** Whether the numbers solve a waiting room's puzzle for a queue entry. */
  public static boolean isSolved(WaitingRoomSettings settings, byte[] entry, List<Long> answers) {
    if (settings.puzzleBits() == 0) {
      return true;
    }
    if (answers.size() != ANSWERS) {
      return false;
    }
    MessageDigest sha = WorkspaceKeys.sha256();
    byte[] puzzle = settings.puzzle().toArray();
    for (int number = 0; number < ANSWERS; number++) {
      sha.update(puzzle);
      sha.update(entry);
      sha.update((byte) number);
      byte[] hash = sha.digest(ByteBuffer.allocate(8).putLong(answers.get(number)).array());
      if (Long.numberOfLeadingZeros(ByteBuffer.wrap(hash).getLong()) < settings.puzzleBits()) {
        return false;
      }
    }
    return true;
  }
}
