package io.seatkeeper.testbed.faults;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands that set up and tear down a {@link NetworkFaultInjector}. */
final class NetworkCommands {
  static final String NAMESPACES = "skn";
  static final String BRIDGES = "skb";

  private static final Pattern NAMESPACE =
      Pattern.compile("^(" + NAMESPACES + "(\\d+)x\\d+-n\\d)\\b", Pattern.MULTILINE);
  private static final Pattern BRIDGE =
      Pattern.compile("^\\d+: (" + BRIDGES + "(\\d+)x\\d+)\\b", Pattern.MULTILINE);

  private final String ip;
  private final String nft;

  NetworkCommands(Path ip, Path nft) {
    this.ip = ip.toString();
    this.nft = nft.toString();
  }

  String ipPath() {
    return ip;
  }

  void runIpBatch(List<String> lines) {
    SystemCommand.run(String.join("\n", lines) + "\n", ip, "-batch", "-");
  }

  /** Runs lines of {@code ip} in a namespace. */
  void runIpBatchIn(String namespace, List<String> lines) {
    SystemCommand.run(String.join("\n", lines) + "\n", ip, "-n", namespace, "-batch", "-");
  }

  void runNft(String namespace, String script) {
    SystemCommand.run(script, ip, "netns", "exec", namespace, nft, "-f", "-");
  }

  /** Removes what processes have left that are not alive any more. */
  void removeLeftovers() {
    findLeftovers(NAMESPACE, SystemCommand.runIgnoringFailure(ip, "netns", "list"))
        .forEach(this::removeNamespace);
    findLeftovers(
            BRIDGE, SystemCommand.runIgnoringFailure(ip, "-o", "link", "show", "type", "bridge"))
        .forEach(this::removeBridge);
  }

  private static List<String> findLeftovers(Pattern pattern, String listing) {
    List<String> names = new ArrayList<>();
    Matcher matcher = pattern.matcher(listing);
    while (matcher.find()) {
      if (ProcessHandle.of(Long.parseLong(matcher.group(2))).isEmpty()) {
        names.add(matcher.group(1));
      }
    }
    return names;
  }

  /** Removes a namespace with what runs in it; its cable goes with it. */
  void removeNamespace(String name) {
    SystemCommand.runIgnoringFailure(ip, "netns", "pids", name)
        .lines()
        .filter(line -> line.matches("\\d+"))
        .forEach(
            pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly));
    SystemCommand.runIgnoringFailure(ip, "netns", "delete", name);
  }

  void removeBridge(String name) {
    SystemCommand.runIgnoringFailure(ip, "link", "delete", name);
  }
}
