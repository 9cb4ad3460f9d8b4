package io.seatkeeper.server.cli;

import io.seatkeeper.server.api.admin.access.KeyRequests.NewKey;
import io.seatkeeper.server.api.admin.access.KeyResponses.AccessKey;
import io.seatkeeper.server.api.admin.access.KeyResponses.AccessKeys;
import io.seatkeeper.server.api.admin.access.KeyResponses.NewAccessKey;
import io.seatkeeper.server.json.Json;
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
      "Lists, adds or revokes the workspace's keys while sales continue.",
      "Talks to the node running on this machine, and needs no key itself. Changes take effect on"
          + " all nodes of the cluster within a second."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:listed, added or revoked",
      "1:rejected, or the node does not respond; the message says why",
      "2:invalid usage"
    })
final class KeysCommand implements Callable<Integer> {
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

  @Override
  public Integer call() throws InterruptedException {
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
    Path directory =
        Configuration.read(config).overriddenBy(data, null, null, null).node().dataDirectory();
    LocalNodeClient node = LocalNodeClient.forDataDirectory(directory);
    if (added != null) {
      add(node, added);
    } else if (revoked != null) {
      node.send("DELETE", "/v1/keys/" + URLEncoder.encode(revoked, StandardCharsets.UTF_8), null);
      System.out.println("Key " + revoked + " revoked.");
    } else {
      list(node);
    }
    return ExitCode.OK;
  }

  private void add(LocalNodeClient node, String name) throws InterruptedException {
    NewKey wanted = new NewKey(name, forBrowsers ? "public" : "secret", role);
    NewAccessKey key =
        Json.type(NewAccessKey.class)
            .fromJson(node.send("POST", "/v1/keys", Json.type(NewKey.class).toJson(wanted)));
    System.out.println("The key " + key.name() + ", shown this once:");
    System.out.println("  " + key.key());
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
