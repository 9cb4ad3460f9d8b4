package io.seatkeeper.server.webhooks.client;

import io.seatkeeper.server.network.CidrRange;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restricts webhook URLs to public HTTPS addresses and those that the configuration allows.
 * Otherwise whoever sets a URL could make the node call its peers or the cloud's metadata service.
 */
public record WebhookUrlPolicy(List<String> names, List<CidrRange> networks) {
  /** The internet only. */
  public static final WebhookUrlPolicy PUBLIC = new WebhookUrlPolicy(List.of(), List.of());

  /** IPv4 that is not the internet, by IANA's registry of addresses for special purposes. */
  private static final List<CidrRange> SPECIAL =
      parseNetworks(
          "0.0.0.0/8",
          "10.0.0.0/8",
          "100.64.0.0/10",
          "127.0.0.0/8",
          "169.254.0.0/16",
          "172.16.0.0/12",
          "192.0.0.0/24",
          "192.168.0.0/16",
          "198.18.0.0/15",
          "224.0.0.0/3",
          // Tunnels, which carry any IPv4 address.
          "2001::/32",
          "2002::/16");

  private static final List<CidrRange> GLOBAL = parseNetworks("0.0.0.0/0", "2000::/3");
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9.-]*");

  /** An invalid, unresolvable or forbidden URL; the message says which. */
  public static final class RejectedUrlException extends Exception {
    private static final long serialVersionUID = 1L;

    RejectedUrlException(String sentence) {
      super(sentence, null, false, false);
    }
  }

  /**
   * The internet, and hosts of one's own network: by name, address or network.
   *
   * @throws IllegalArgumentException with a sentence that says what is wrong
   */
  public static WebhookUrlPolicy allowingHosts(List<String> hosts) {
    Map<Boolean, List<String>> partition =
        hosts.stream()
            .map(host -> host.toLowerCase(Locale.ROOT))
            .collect(Collectors.partitioningBy(NAME.asMatchPredicate()));
    return new WebhookUrlPolicy(
        partition.getOrDefault(true, List.of()),
        parseNetworks(partition.getOrDefault(false, List.of()).toArray(String[]::new)));
  }

  private static List<CidrRange> parseNetworks(String... texts) {
    return Stream.of(texts).map(CidrRange::of).toList();
  }

  public static URI parseUrl(String url) throws RejectedUrlException {
    try {
      URI uri = new URI(url.strip());
      boolean web =
          "https".equalsIgnoreCase(uri.getScheme()) || "http".equalsIgnoreCase(uri.getScheme());
      if (web && uri.getHost() != null && uri.getUserInfo() == null && uri.getPort() <= 0xFFFF) {
        return uri;
      }
    } catch (URISyntaxException _) {
      // Reported below, like any other invalid URL.
    }
    throw new RejectedUrlException(
        "Give a full URL without a password, such as https://shop.example/seatkeeper.");
  }

  /**
   * Resolves and checks a URL's addresses; may block. Connect to exactly these: a second lookup
   * could return others.
   */
  public List<InetAddress> resolve(URI url) throws RejectedUrlException {
    try {
      List<InetAddress> addresses = List.of(InetAddress.getAllByName(url.getHost()));
      for (InetAddress address : addresses) {
        requireAllowed(url, address);
      }
      return addresses;
    } catch (UnknownHostException | SocketException _) {
      throw new RejectedUrlException(
          "The host name " + url.getHost() + " cannot be resolved. Check its spelling.");
    }
  }

  void requireAllowed(URI url, InetAddress address) throws RejectedUrlException, SocketException {
    if (names.contains(url.getHost().toLowerCase(Locale.ROOT)) || isInNetworks(networks, address)) {
      return;
    }
    if (!isInNetworks(GLOBAL, address)
        || isInNetworks(SPECIAL, address)
        || NetworkInterface.getByInetAddress(address) != null) {
      throw new RejectedUrlException(
          "The URL points into the node's own network. If that is intended, ask the operator to"
              + " list "
              + url.getHost()
              + " under webhooks.own-network in the configuration.");
    }
    if (!isSecure(url)) {
      throw new RejectedUrlException(
          "Use https: anyone could read what is sent over the internet by http.");
    }
  }

  static boolean isSecure(URI url) {
    return "https".equalsIgnoreCase(url.getScheme());
  }

  private static boolean isInNetworks(List<CidrRange> networks, InetAddress address) {
    return networks.stream().anyMatch(network -> network.contains(address));
  }
}
