package io.seatkeeper.server.ticketing.waitingroom;

import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;

/**
 * The proof of work of who joins without a shop that vouches for him: {@value #ANSWERS} numbers,
 * each of which makes a hash begin with as many zeros as the room asks for. Several small searches
 * take about the same time for everybody; one large one does not.
 */
public final class ProofOfWork {
  /** How many numbers are to be found. */
  public static final int ANSWERS = 8;

  private ProofOfWork() {}

  /** Whether the numbers solve a room's puzzle for a slip. */
  public static boolean isSolved(WaitingRoomSettings settings, byte[] slip, List<Long> answers) {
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
      sha.update(slip);
      sha.update((byte) number);
      byte[] hash = sha.digest(ByteBuffer.allocate(8).putLong(answers.get(number)).array());
      if (Long.numberOfLeadingZeros(ByteBuffer.wrap(hash).getLong()) < settings.puzzleBits()) {
        return false;
      }
    }
    return true;
  }
}
