package io.seatkeeper.server.tickets.checkin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A stored chunk of a phone's scans: version 1, the entrance's name prefixed with a one-byte
 * length, then {@value Scan#BYTES} bytes per scan. Version 2 has the revisions between name and
 * scans, run-length encoded: one byte for the run's length, then its delta from the previous
 * revision in groups of 7 bits, lowest first. A length of 0 ends the runs.
 *
 * <p>A chunk is rewritten for each added scan, so small chunks keep the log short.
 *
 * @param scans in the order in which the phone made them, at most {@value #MAX_SCANS}
 * @param revisions the document revisions that added its first scans; the current one added the
 *     rest
 */
public record ScanChunk(String entrance, List<Scan> scans, List<Long> revisions) {
  public static final int MAX_SCANS = 32;

  private static final byte PLAIN = 1;
  private static final byte DATED = 2;

  public ScanChunk {
    scans = List.copyOf(scans);
    revisions = List.copyOf(revisions);
  }

  /** A chunk whose scans are all new in the document revision that stores it. */
  public ScanChunk(String entrance, List<Scan> scans) {
    this(entrance, scans, List.of());
  }

  /** The revision that added a scan, given the document's current revision. */
  public long revisionOf(int scan, long documentRevision) {
    return scan < revisions.size() ? revisions.get(scan) : documentRevision;
  }

  /** A copy that records every scan's revision, given the document's current revision. */
  public ScanChunk withRevisions(long documentRevision) {
    List<Long> newRevisions =
        IntStream.range(0, scans.size()).mapToObj(i -> revisionOf(i, documentRevision)).toList();
    return new ScanChunk(entrance, scans, newRevisions);
  }

  /**
   * Decodes a stored chunk.
   *
   * @throws IllegalArgumentException if it is malformed, or its version is unknown to this build
   */
  public static ScanChunk read(byte[] data) {
    ByteBuffer bytes = ByteBuffer.wrap(data);
    try {
      byte version = bytes.get();
      if (version != PLAIN && version != DATED) {
        throw new IllegalArgumentException("the scans were stored by a newer build");
      }
      byte[] entrance = new byte[bytes.get() & 0xFF];
      bytes.get(entrance);
      List<Long> revisions = version == DATED ? readRevisions(bytes) : List.of();
      List<Scan> scans = new ArrayList<>(bytes.remaining() / Scan.BYTES);
      while (bytes.hasRemaining()) {
        Scan scan = Scan.read(bytes);
        if (scan == null) {
          throw new IllegalArgumentException("a scan has an unknown step");
        }
        scans.add(scan);
      }
      return new ScanChunk(new String(entrance, UTF_8), scans, revisions);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the scans are truncated", e);
    }
  }

  public byte[] write() {
    byte[] name = entrance.getBytes(UTF_8);
    byte[] runs = revisions.isEmpty() ? new byte[0] : writeRevisions();
    ByteBuffer bytes =
        ByteBuffer.allocate(2 + name.length + runs.length + Scan.BYTES * scans.size());
    bytes.put(revisions.isEmpty() ? PLAIN : DATED).put((byte) name.length).put(name).put(runs);
    scans.forEach(scan -> scan.write(bytes));
    return bytes.array();
  }

  /** A copy with as many of the given scans as fit. */
  public ScanChunk withScans(List<Scan> newScans) {
    List<Scan> result = new ArrayList<>(scans);
    result.addAll(newScans.subList(0, Math.min(newScans.size(), MAX_SCANS - scans.size())));
    return new ScanChunk(entrance, result, revisions);
  }

  private byte[] writeRevisions() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    long before = 0;
    int at = 0;
    while (at < revisions.size()) {
      long revision = revisions.get(at);
      int length = (int) revisions.stream().skip(at).takeWhile(other -> other == revision).count();
      bytes.write(length);
      long step = revision - before;
      for (; step >>> 7 != 0; step >>>= 7) {
        bytes.write((int) (step & 0x7F) | 0x80);
      }
      bytes.write((int) step);
      before = revision;
      at += length;
    }
    bytes.write(0);
    return bytes.toByteArray();
  }

  private static List<Long> readRevisions(ByteBuffer bytes) {
    List<Long> revisions = new ArrayList<>();
    long revision = 0;
    for (int length = bytes.get(); length > 0; length = bytes.get()) {
      int group = -1;
      for (int shift = 0; group < 0; shift += 7) {
        group = bytes.get();
        revision += (group & 0x7FL) << shift;
      }
      revisions.addAll(Collections.nCopies(length, revision));
    }
    return revisions;
  }
}
