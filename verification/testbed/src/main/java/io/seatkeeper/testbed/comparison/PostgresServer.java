package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ExecutableFinder;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A running PostgreSQL server in a temporary folder.
 *
 * @param servers the primary, then its standbys
 * @param address of the primary
 */
public record PostgresServer(
    TemporaryFolder folder, List<AttachedProcess> servers, InetSocketAddress address)
    implements ShutdownCleanup.Part {
  /** The size of the clients' connection pool: more connections make it slower. */
  public static final int POOL = 16;

  private static final Path DEBIANS = Path.of("/usr/lib/postgresql");

  /** PostgreSQL refuses to run as root; then it runs as the user that its package makes. */
  static final String USER = "postgres";

  static final String DATABASE = "postgres";

  private static final String LOG = ".log";

  /** The primary's log message for each standby that counts towards the quorum. */
  private static final String JOINED = "is now a candidate for quorum synchronous standby";

  /**
   * Starts it on a folder of its own.
   *
   * @param standbys how many more servers keep a copy; one of them must have each change on disk
   * @param schema one statement per line
   * @throws IOException when it is not installed or does not start
   */
  public static PostgresServer start(int standbys, String schema)
      throws IOException, InterruptedException {
    Path programs = findBinFolder();
    TemporaryFolder folder = TemporaryFolder.create("seatkeeper-postgres-");
    List<AttachedProcess> servers = new ArrayList<>();
    try {
      List<String> user = prepareRunAsUser(folder.path());
      String data = folder.path().resolve("data").toString();
      String postgres = programs.resolve("postgres").toString();
      runSetupCommand(
          folder.path(),
          "",
          user,
          List.of(
              programs.resolve("initdb").toString(),
              "--pgdata=" + data,
              "--username=" + USER,
              "--auth=trust",
              "--encoding=UTF8",
              "--locale=C"));
      runSetupCommand(
          folder.path(), schema, user, List.of(postgres, "--single", "-D", data, DATABASE));
      for (int standby = 1; standby <= standbys; standby++) {
        runSetupCommand(folder.path(), "", user, List.of("cp", "-a", data, data + standby));
        runSetupCommand(
            folder.path(), "", user, List.of("touch", data + standby + "/standby.signal"));
      }
      List<String> server = new ArrayList<>(user);
      server.add(postgres);
      settings(folder.path()).forEach(setting -> server.addAll(List.of("-c", setting)));
      int port = FreePort.any();
      String quorum = standbys == 0 ? "" : "ANY 1 (*)";
      servers.add(serve(server, data, port, "synchronous_standby_names=" + quorum));
      String primary = "host=127.0.0.1 port=%d user=%s".formatted(port, USER);
      for (int standby = 1; standby <= standbys; standby++) {
        servers.add(serve(server, data + standby, FreePort.any(), "primary_conninfo=" + primary));
      }
      Path log = Path.of(data + LOG);
      PortWaiter.await(
          "PostgreSQL",
          servers.getFirst(),
          loopbackAddress(port),
          _ -> requireStandbys(log, standbys));
      return new PostgresServer(folder, List.copyOf(servers), loopbackAddress(port));
    } catch (IOException | InterruptedException | RuntimeException e) {
      servers.forEach(AttachedProcess::close);
      folder.close();
      throw e;
    }
  }

  private static AttachedProcess serve(List<String> server, String data, int port, String setting)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(server);
    command.addAll(List.of("-D", data, "-p", String.valueOf(port), "-c", setting));
    AttachedProcess process = AttachedProcess.start(command, Path.of(data + LOG));
    PortWaiter.await(
        "PostgreSQL",
        process,
        loopbackAddress(port),
        _ -> PostgresTransport.query(port, "SELECT 1"));
    return process;
  }

  private static InetSocketAddress loopbackAddress(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** With one standby it would answer, too, and do less work. */
  private static void requireStandbys(Path log, int standbys) throws IOException {
    if (Files.readAllLines(log, UTF_8).stream().filter(line -> line.contains(JOINED)).count()
        < standbys) {
      throw new IOException("A standby does not follow");
    }
  }

  /** Returns the usual tuning. Durability settings keep their defaults. */
  private static List<String> settings(Path folder) {
    return List.of(
        "listen_addresses=127.0.0.1",
        "unix_socket_directories=" + folder,
        "shared_buffers=1GB",
        "max_wal_size=8GB",
        "checkpoint_timeout=15min",
        "random_page_cost=1.1",
        "jit=off");
  }

  /** The folder of the newest installed version's programs. */
  public static Path findBinFolder() throws IOException {
    if (Files.isDirectory(DEBIANS)) {
      try (Stream<Path> versions = Files.list(DEBIANS)) {
        Optional<Path> newest =
            versions
                .filter(version -> Files.isExecutable(version.resolve("bin/postgres")))
                .max(Comparator.comparingInt(PostgresServer::majorVersion));
        if (newest.isPresent()) {
          return newest.get().resolve("bin");
        }
      }
    }
    Path postgres =
        ExecutableFinder.find("postgres")
            .orElseThrow(
                () -> new IOException(PortWaiter.notInstalledMessage("PostgreSQL", "postgresql")));
    return postgres.toRealPath().resolveSibling("");
  }

  private static int majorVersion(Path version) {
    String name = String.valueOf(version.getFileName());
    return name.matches("\\d{1,4}") ? Integer.parseInt(name) : 0;
  }

  /** As root, gives the folder to PostgreSQL's user and returns the prefix that switches to it. */
  private static List<String> prepareRunAsUser(Path folder) throws IOException {
    if (!"root".equals(System.getProperty("user.name"))) {
      return List.of();
    }
    Files.setOwner(
        folder, folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    return List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups");
  }

  private static void runSetupCommand(
      Path folder, String input, List<String> user, List<String> program)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(user);
    command.addAll(program);
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    try (var statements = process.outputWriter(UTF_8)) {
      statements.write(input);
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0 || output.contains("ERROR:")) {
      throw new IOException("PostgreSQL could not be prepared: " + output.strip());
    }
  }

  /** Names the primary's database for PostgreSQL's own programs. */
  public String uri() {
    return "postgresql://%s@127.0.0.1:%s/%s".formatted(USER, address.getPort(), DATABASE);
  }

  /** Runs a statement on a new connection, and returns its first value, if any. */
  public String query(String sql) throws IOException {
    return PostgresTransport.query(address.getPort(), sql);
  }

  @Override
  public void close() {
    servers.forEach(AttachedProcess::close);
    folder.close();
  }
}
