package io.seatkeeper.testbed.draw;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Verifies the draw of a waiting room. Anyone can run it. */
@Command(
    name = "check-draw",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Verifies the draw of an event's waiting room: who took part, how its seed was derived, and"
          + " whether everyone admitted had a queue position that had been called. No API key is"
          + " needed.",
      "Verifying the seed takes as long as the node took to compute it on one core, divided by the"
          + " number of cores on this machine."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the draw is valid",
      "1:the draw is invalid, the evidence is insufficient, or your own entry is not in the queue",
      "2:the node does not respond, the event has no draw yet, or the file is invalid"
    })
public final class VerifyQueueDrawCommand implements Callable<Integer> {

  private static final String WITNESS = "witness";

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NODE_URL",
      description = "Node URL, http://host:port.")
  private @Nullable URI node;

  @Parameters(index = "1", arity = "0..1", paramLabel = "EVENT", description = "The event's key.")
  private @Nullable String event;

  @Option(
      names = "--line",
      paramLabel = "HASH",
      description = "The queue hash that your page saved. It must match the draw's.")
  private @Nullable String line;

  @ArgGroup(exclusive = false, multiplicity = "0..1")
  private @Nullable OwnPlace own;

  @Option(
      names = "--watch",
      description = "Records the queue as a witness until the draw has its seed. Use with --save.")
  private boolean watch;

  @Option(
      names = "--witness",
      paramLabel = "FILE",
      description = "Compares the draw with a recording saved by --watch.")
  private @Nullable Path witness;

  @Option(
      names = "--least-steps",
      paramLabel = "STEPS",
      description =
          "Minimum work required of a seed that has no beacon (default: ${DEFAULT-VALUE}).")
  private long minSteps = SeedFairnessCheck.MIN_STEPS;

  @Option(
      names = "--beacon-key",
      paramLabel = "KEY",
      description = "Public key of a beacon to trust in addition to quicknet.")
  private List<String> beaconKeys = new ArrayList<>();

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "Saves the draw's public data to a file.")
  private @Nullable Path save;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "Verifies a file written by --save, without contacting a node.")
  private @Nullable Path from;

  @Option(
      names = "--json",
      description = "Prints the findings as one JSON line; other output goes to standard error.")
  private boolean json;

  @Spec private @Nullable CommandSpec spec;

  private static final class OwnPlace {
    @Option(
        names = "--slip",
        required = true,
        description =
            "Your hashed queue entry (slip), to show your queue position. Requires --batch, --leaf"
                + " and --path.")
    private String slip = "";

    @Option(names = "--batch", required = true, description = "The batch in which you joined.")
    private int batch;

    @Option(names = "--leaf", required = true, description = "Your index in that batch.")
    private int leaf;

    @Option(
        names = "--path",
        required = true,
        description = "Your entry's Merkle path; empty if you were alone in the batch.")
    private String path = "";

    @Option(
        names = "--receipt",
        description = "The node's signed receipt for your entry, as shown on your page.")
    private @Nullable String receipt;
  }

  @Override
  public Integer call() throws InterruptedException {
    Bytes savedHash = line == null ? null : parseHash("--line", line);
    PublicQueueDraw.Place place =
        own == null
            ? null
            : new PublicQueueDraw.Place(
                parseHash("--slip", own.slip), own.batch, own.leaf, parseBytes("--path", own.path));
    QueueDrawVerifier check =
        new QueueDrawVerifier(
            new SeedFairnessCheck(minSteps, beaconKeys), savedHash, place, parseReceipt());
    CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
    PrintWriter output = commandLine.getOut();
    PrintWriter talk = json ? commandLine.getErr() : output;
    try {
      JsonObject data = loadDrawData(talk);
      if (witness != null) {
        data.put(WITNESS, readWitness(witness));
      }
      PublicQueueDraw draw = PublicQueueDraw.parse(data);
      if (save != null) {
        writeJson(save, data);
      }
      QueueDrawVerdict verdict =
          check.check(
              draw,
              data.getValue(WITNESS) instanceof JsonObject recording ? recording : null,
              talk::println);
      output.println(json ? verdict.json() : verdict.text());
      return verdict.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    } catch (QueueDrawUnavailableException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private @Nullable QueueJoinReceipt parseReceipt() {
    if (own == null || own.receipt == null) {
      return null;
    }
    QueueJoinReceipt receipt = QueueJoinReceipt.parse(own.receipt);
    if (receipt == null) {
      throw usageError("--receipt is not a valid receipt: enter it exactly as your page shows it");
    }
    return receipt;
  }

  private static JsonObject readWitness(Path file) throws QueueDrawUnavailableException {
    if (readJson(file).getValue(WITNESS) instanceof JsonObject recording) {
      return recording;
    }
    throw new QueueDrawUnavailableException(
        file + " has no witness recording. Create one with --watch and --save.");
  }

  private JsonObject loadDrawData(PrintWriter talk)
      throws QueueDrawUnavailableException, InterruptedException {
    if (from != null && node == null && !watch) {
      return readJson(from);
    }
    if (from != null || node == null || event == null) {
      throw usageError("Specify either NODE_URL and EVENT, or --from FILE.");
    }
    try (PublicQueueDrawClient client = new PublicQueueDrawClient(node, event)) {
      JsonObject recording =
          watch
              ? new QueueDrawRecorder(client, talk::println).recordUntilSeeded(this::saveRecording)
              : null;
      return recording == null
          ? client.fetchDrawData()
          : client.fetchDrawData().put(WITNESS, recording);
    }
  }

  private void saveRecording(JsonObject recording) throws QueueDrawUnavailableException {
    if (save != null) {
      writeJson(save, new JsonObject().put(WITNESS, recording));
    }
  }

  private static JsonObject readJson(Path file) throws QueueDrawUnavailableException {
    try {
      return new JsonObject(Files.readString(file, UTF_8));
    } catch (IOException e) {
      throw new QueueDrawUnavailableException(file + " cannot be read: " + e, e);
    } catch (DecodeException e) {
      throw new QueueDrawUnavailableException(file + " is not a file written by --save.", e);
    }
  }

  private static void writeJson(Path file, JsonObject data) throws QueueDrawUnavailableException {
    try {
      // Whoever stops a watch keeps a whole file.
      Path next = Files.writeString(Path.of(file + ".new"), data.encode(), UTF_8);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new QueueDrawUnavailableException(file + " cannot be written: " + e, e);
    }
  }

  private Bytes parseHash(String option, String text) {
    Bytes bytes = parseBytes(option, text);
    if (bytes.length() != QueueDrawHasher.BYTES) {
      throw usageError(option + " has " + bytes.length() + " bytes, not " + QueueDrawHasher.BYTES);
    }
    return bytes;
  }

  private Bytes parseBytes(String option, String text) {
    try {
      return HashEncoding.decode(text);
    } catch (IllegalArgumentException _) {
      throw usageError(
          option + " is neither base64url nor hexadecimal: enter it exactly as you received it");
    }
  }

  private ParameterException usageError(String reason) {
    return new ParameterException(Objects.requireNonNull(spec).commandLine(), reason);
  }
}
