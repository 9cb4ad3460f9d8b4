package io.seatkeeper.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.OutcomeCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Bytes that an earlier build wrote and every later one must read the same way, as lines of text in
 * {@code src/test/resources/golden}: one folder for each feature version, never edited, only added
 * to.
 */
public final class Golden {
  private static final HexFormat HEX = HexFormat.of();
  private static final String FOLDER = "/golden/";
  private static final Path ACTUAL = Path.of("target", "golden");

  private static final List<String> UNSAID =
      List.of(
          ", caller=Organiser[]",
          ", code=OrderCode[code=, mostOrders=0, percent=0, amount=0, ticketTypes=[]]",
          ", draft=false",
          ", reopensAs=CLOSED",
          ", channelsOnly=false",
          ", extendedUntilWallMillis=0",
          ", tickets=TicketHistory[changes=[]]",
          ", action=NONE",
          ", over=false",
          ", withoutFees=false",
          ", note=ShopNote[reference=, metadata=, basket=, source=]",
          ", attempt=PaymentAttempt[payment=, method=]",
          ", link=OrderLink[generation=0, keyHash=, codesFromSeconds=0, recipientErased=false]",
          ", issued=null",
          ", tickets=[]",
          ", allocations=[]",
          ", evenSecond=false",
          ", taken=0",
          ", role=OWNER",
          ", payment=, amount=0",
          " timeZone=,",
          ", maxExtensions=10, maxExtendedMillis=3600000",
          ", maxExtensions=null, maxExtendedMillis=null");

  /** How many settings of an event there are before those that came one by one. */
  private static final int EARLY_SETTINGS = 5;

  private static final List<String> UNSET =
      Stream.of(EventSettings.DEFAULT, SettingsChange.NONE).flatMap(Golden::laterFields).toList();

  /** Records that were renamed, with the names that the files have for them. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "FeatureVersionSwitched[", "BehaviourSwitched[",
          "CopyDocument[", "CopyPaper[",
          "DocumentRemoved[", "PaperRemoved[",
          "DocumentStored[", "PaperStored[",
          "Rejected[", "Refused[",
          "RemoveDocument[", "RemovePaper[",
          "RenameDocument[", "RenamePaper[",
          "StoreDocument[", "StorePaper[",
          "SwitchFeatureVersion[", "SwitchBehaviour[");

  private Golden() {}

  private static Stream<String> laterFields(Record settings) {
    String text = settings.toString();
    return Stream.of(text.substring(0, text.length() - 1).split("(?=, )")).skip(EARLY_SETTINGS);
  }

  /** The lines of a file: of feature version 1, unless its name begins with another's folder. */
  public static List<String> lines(String file) {
    String path = FOLDER + (file.indexOf('/') < 0 ? "behaviour-1/" + file : file);
    try (InputStream in = Golden.class.getResourceAsStream(path)) {
      assertThat(in).as(file).isNotNull();
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The bytes of a file that is one line. */
  public static byte[] bytes(String file) {
    return HEX.parseHex(lines(file).getFirst());
  }

  /** Fails when a file says anything else, and leaves what it would have to say in the target. */
  public static void assertSame(String file, List<String> actual) {
    List<String> expected = lines(file);
    if (!actual.equals(expected)) {
      try {
        Path written = ACTUAL.resolve(file);
        Files.createDirectories(Objects.requireNonNull(written.getParent()));
        Files.write(written, actual);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    for (int line = 0; line < Math.max(actual.size(), expected.size()); line++) {
      assertThat(line < actual.size() ? actual.get(line) : "nothing")
          .as("line %d; what this build says is in core/%s/%s", line + 1, ACTUAL, file)
          .isEqualTo(line < expected.size() ? expected.get(line) : "nothing");
    }
  }

  /** An engine's snapshot, with a line for each frame. */
  public static List<String> snapshot(SeatEngine engine) throws IOException {
    List<String> frames = new ArrayList<>();
    SnapshotCodec.capture(engine).writeFrames(frame -> frames.add(HEX.formatHex(frame)));
    return frames;
  }

  /** Restores the snapshot in a file. */
  public static SeatEngine restore(String file) throws IOException {
    return restore(lines(file));
  }

  private static SeatEngine restore(List<String> snapshot) throws IOException {
    Iterator<String> frames = snapshot.iterator();
    return SnapshotCodec.restore(() -> frames.hasNext() ? HEX.parseHex(frames.next()) : null);
  }

  /** The bytes of a command and of its outcome, and the state hash of the engine after it. */
  public static String line(Command command, ApplyResult applied, SeatEngine engine) {
    return "%s %s %016x"
        .formatted(
            HEX.formatHex(CommandCodec.encode(Request.unkeyed(command))),
            HEX.formatHex(OutcomeCodec.encode(applied.outcome())),
            engine.view().stateHash());
  }

  /**
   * Applies commands to an empty engine, and compares a line for each, and then the snapshot, with
   * a file.
   *
   * @return another engine, restored from that snapshot
   */
  public static SeatEngine assertSameRun(String file, SeatEngine engine, List<Command> commands)
      throws IOException {
    List<String> written = new ArrayList<>();
    for (int index = 1; index <= commands.size(); index++) {
      Command command = commands.get(index - 1);
      ApplyResult applied =
          engine.apply(index, 10L * index, 1_700_000_000_000L + index, Request.unkeyed(command));
      written.add(line(command, applied, engine));
    }
    List<String> frames = snapshot(engine);
    written.addAll(frames);
    assertSame(file, written);
    return restore(frames);
  }

  /**
   * A text on one line of printable ASCII, without what later builds added to a record and is as if
   * nothing had been added.
   */
  public static String printable(Object object) {
    String all = object.toString();
    for (Map.Entry<String, String> name : RENAMED.entrySet()) {
      all = all.replace(name.getKey(), name.getValue());
    }
    for (String unsaid : UNSAID) {
      all = all.replace(unsaid, "");
    }
    for (String unset : UNSET) {
      all = all.replace(unset, "");
    }
    all = all.replace(", tier=" + Prices.Tier.NONE, "").replace(", typeName=]", "]");
    all = all.replaceAll(", (by|beacon|beaconValue|source)=]", "]");
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < all.length(); at++) {
      char character = all.charAt(at);
      boolean plain = character >= ' ' && character <= '~' && character != '\\';
      text.append(plain ? String.valueOf(character) : "\\u%04x".formatted((int) character));
    }
    return text.toString();
  }
}
