package io.seatkeeper.replication.backup;

import java.util.List;
import java.util.Map;

/**
 * The result of verifying a backup's files.
 *
 * @param intactUntil by log, the wall time up to which it is intact; 0 if it has nothing
 * @param damage a sentence for each damaged file, also if another copy replaces it
 * @param losses a sentence for everything that a restore lacks as a result
 */
public record BackupCondition(
    Map<String, Long> intactUntil, List<String> damage, List<String> losses) {}
