package io.seatkeeper.server.cli;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.workspace.apikeys.KeyRequests.NewKey;
import io.seatkeeper.server.workspace.apikeys.KeyResponses.AccessKey;
import io.seatkeeper.server.workspace.apikeys.KeyResponses.AccessKeys;
import io.seatkeeper.server.workspace.apikeys.KeyResponses.NewAccessKey;
import io.seatkeeper.server.workspace.signingkeys.SigningKeyBodies.SigningKeyList;
import io.seatkeeper.server.workspace.signingkeys.SigningKeyBodies.SigningKeyRotation;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists, adds and revokes the keys of a running node's workspace. */
@Command(
    name = "keys",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Lists, adds or revokes the workspace's API keys, or rotates its signing key, while sales"
          + " continue. The list also says which secrets to replace.",
      "Talks to the node running on this machine, and needs no key itself. Changes take effect on"
          + " all nodes of the cluster within a second."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:listed, added, revoked or rotated",
      "1:rejected, or the node does not respond; the message says why",
      "2:invalid usage"
    })
final class KeysCommand implements Callable<Integer> {
  private static final String SIGNING_KEYS = "/v1/signing-keys";

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's configuration file, for its data directory.")
  private @Nullable Path config;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The data directory of the running node (default: ./data).")
  private @Nullable Path data;

  @Option(names = "--add", paramLabel = "NAME", description = "Adds a key and prints it, once.")
  private @Nullable String added;

  @Option(
      names = "--public",
      description = "With --add: a public key, for browsers, instead of a secret one.")
  private boolean forBrowsers;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description =
          "With --add: the secret key's role: owner (full access, the default), box-office, door or"
              + " reader.")
  private @Nullable String role;

  @Option(
      names = "--revoke",
      paramLabel = "NAME",
      description = "Revokes a key, with the sessions and buyers' signatures made with it.")
  private @Nullable String revoked;

  @Option(
      names = "--rotate",
      description =
          "Signs new tickets, links and sessions with a new key. Issued ones keep working.")
  private boolean rotates;

  @Option(
      names = "--end-old",
      description =
          "With --rotate: ends everything that earlier keys have signed. Buyers are emailed new"
              + " tickets, staff log in again, and scanners need new codes.")
  private boolean endsOld;

  @Override
  public Integer call() throws InterruptedException {
    if (rotates && (added != null || revoked != null)) {
      throw new CommandException(
          ExitCode.USAGE, "--rotate cannot be combined with --add or --revoke.");
    }
    if (endsOld && !rotates) {
      throw new CommandException(ExitCode.USAGE, "--end-old requires --rotate.");
    }
    if (added != null && revoked != null) {
      throw new CommandException(
          ExitCode.USAGE, "--add and --revoke cannot be combined. Run them one after the other.");
    }
    if (forBrowsers && added == null) {
      throw new CommandException(ExitCode.USAGE, "--public requires --add.");
    }
    if (role != null && (added == null || forBrowsers)) {
      throw new CommandException(
          ExitCode.USAGE,
          "--role applies only to secret keys. Use it with --add, without --public.");
    }
    Path directory = Configuration.read(config, data, null, null, null).node().dataDirectory();
    LocalNodeClient node = LocalNodeClient.forDataDirectory(directory);
    if (added != null) {
      add(node, added);
    } else if (revoked != null) {
      node.send("DELETE", "/v1/keys/" + URLEncoder.encode(revoked, StandardCharsets.UTF_8), null);
      System.out.println("Key " + revoked + " revoked.");
    } else if (rotates) {
      rotate(node);
    } else {
      list(node);
      printAdvice(node.send("GET", SIGNING_KEYS, null));
    }
    return ExitCode.OK;
  }

  private void add(LocalNodeClient node, String name) throws InterruptedException {
    NewKey request = new NewKey(name, forBrowsers ? "public" : "secret", role);
    NewAccessKey key =
        Json.type(NewAccessKey.class)
            .fromJson(node.send("POST", "/v1/keys", Json.type(NewKey.class).toJson(request)));
    System.out.println("The key " + key.name() + ", shown this once:");
    System.out.println("  " + key.key());
  }

  private void rotate(LocalNodeClient node) throws InterruptedException {
    String request = Json.type(SigningKeyRotation.class).toJson(new SigningKeyRotation(endsOld));
    String response = node.send("POST", SIGNING_KEYS, request);
    System.out.println(
        endsOld
            ? "The signing key is rotated, and the old ones have ended. Buyers are being emailed"
                + " new tickets. Save sealing.keys again: it has a new key."
            : "The signing key is rotated. Issued tickets and links keep working.");
    printAdvice(response);
  }

  /** Not on standard output, where scripts expect the table. */
  private static void printAdvice(String response) {
    Json.lenientType(SigningKeyList.class)
        .fromJson(response)
        .toReplace()
        .forEach(key -> System.err.println("seatkeeper: warning: " + key.advice()));
  }

  private static void list(LocalNodeClient node) throws InterruptedException {
    AccessKeys keys = Json.type(AccessKeys.class).fromJson(node.send("GET", "/v1/keys", null));
    System.out.println("NAME                             KIND    ADDED                     FOR");
    for (AccessKey key : keys.items()) {
      System.out.printf(
          Locale.ROOT,
          "%-32s %-7s %-25s %s%n",
          key.name(),
          key.kind(),
          key.added() == null ? "with the workspace" : key.added(),
          key.role() == null ? "browsers" : key.role());
    }
  }
}
