package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ExecutableFinder;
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
 * PostgreSQL with one table of seats per venue, behind a connection pool, because more connections
 * make it slower.
 */
final class PostgresServer {
  private static final int POOL = 16;
  private static final Path DEBIANS = Path.of("/usr/lib/postgresql");

  /** PostgreSQL refuses to run as root; then it runs as the user that its package makes. */
  private static final String USER = "postgres";

  private static final String LOG = ".log";

  /** What the first server says of each standby whose answer counts. */
  private static final String JOINED = "is now a candidate for quorum synchronous standby";

  private PostgresServer() {}

  /**
   * Starts it on a folder of its own.
   *
   * @param standbys how many more servers keep a copy; one of them must have each change on disk
   * @throws IOException when it is not installed or does not start
   */
  static BenchmarkedSystem start(BenchmarkedSystemKind kind, int standbys)
      throws IOException, InterruptedException {
    Path programs = programs();
    TemporaryFolder folder = TemporaryFolder.create("seatkeeper-postgres-");
    List<AttachedProcess> servers = new ArrayList<>();
    try {
      List<String> user = user(folder.path());
      String data = folder.path().resolve("data").toString();
      String postgres = programs.resolve("postgres").toString();
      run(
          folder.path(),
          "",
          user,
          List.of(
              programs.resolve("initdb").toString(),
              "--pgdata=" + data,
              "--username=" + PostgresBenchProtocol.USER,
              "--auth=trust",
              "--encoding=UTF8",
              "--locale=C"));
      run(folder.path(), tables(), user, List.of(postgres, "--single", "-D", data, "postgres"));
      for (int standby = 1; standby <= standbys; standby++) {
        run(folder.path(), "", user, List.of("cp", "-a", data, data + standby));
        run(folder.path(), "", user, List.of("touch", data + standby + "/standby.signal"));
      }
      List<String> server = new ArrayList<>(user);
      server.add(postgres);
      settings(folder.path()).forEach(setting -> server.addAll(List.of("-c", setting)));
      int port = FreePort.any();
      String quorum = standbys == 0 ? "" : "ANY 1 (*)";
      servers.add(serve(server, data, port, "synchronous_standby_names=" + quorum));
      String primary = "host=127.0.0.1 port=%d user=%s".formatted(port, PostgresBenchProtocol.USER);
      for (int standby = 1; standby <= standbys; standby++) {
        servers.add(serve(server, data + standby, FreePort.any(), "primary_conninfo=" + primary));
      }
      Path log = Path.of(data + LOG);
      PortWaiter.await(
          "PostgreSQL", servers.getFirst(), local(port), _ -> requireStandbys(log, standbys));
      return new BenchmarkedServer(
          kind, folder, servers, local(port), PostgresBenchProtocol::new, POOL);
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
    PortWaiter.await("PostgreSQL", process, local(port), new PostgresBenchProtocol()::greet);
    return process;
  }

  private static InetSocketAddress local(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** With one standby it would answer, too, and do less work. */
  private static void requireStandbys(Path log, int standbys) throws IOException {
    if (Files.readAllLines(log, UTF_8).stream().filter(line -> line.contains(JOINED)).count()
        < standbys) {
      throw new IOException("A standby does not follow");
    }
  }

  /** What is changed first by whoever tunes it; all that makes writes durable is as installed. */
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

  /**
   * A line for each statement. Half of each page stays free: a changed row then finds room beside
   * its old version.
   */
  private static String tables() {
    StringBuilder script = new StringBuilder();
    for (BenchVenueLayout layout : BenchVenueLayout.values()) {
      script.append(
          """
          CREATE TABLE %1$s (seat int PRIMARY KEY, holder bigint, held_until timestamptz) \
          WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02)
          INSERT INTO %1$s SELECT seat, %2$s FROM generate_series(0, %3$d) seat
          VACUUM ANALYZE %1$s
          """
              .formatted(
                  layout.key(),
                  layout == BenchVenueLayout.GONE ? "0, 'infinity'" : "NULL, NULL",
                  BenchVenueLayout.SEATS - 1));
    }
    return script.toString();
  }

  /** The folder of the newest installed version's programs. */
  private static Path programs() throws IOException {
    if (Files.isDirectory(DEBIANS)) {
      try (Stream<Path> versions = Files.list(DEBIANS)) {
        Optional<Path> newest =
            versions
                .filter(version -> Files.isExecutable(version.resolve("bin/postgres")))
                .max(Comparator.comparingInt(PostgresServer::number));
        if (newest.isPresent()) {
          return newest.get().resolve("bin");
        }
      }
    }
    Path postgres =
        ExecutableFinder.find("postgres")
            .orElseThrow(() -> new IOException(PortWaiter.missing("PostgreSQL", "postgresql")));
    return postgres.toRealPath().resolveSibling("");
  }

  private static int number(Path version) {
    String name = String.valueOf(version.getFileName());
    return name.matches("\\d{1,4}") ? Integer.parseInt(name) : 0;
  }

  /** What runs a command as somebody who may run it; the folder is given to them. */
  private static List<String> user(Path folder) throws IOException {
    if (!"root".equals(System.getProperty("user.name"))) {
      return List.of();
    }
    Files.setOwner(
        folder, folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    return List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups");
  }

  private static void run(Path folder, String input, List<String> user, List<String> program)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(user);
    command.addAll(program);
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    try (var statements = process.outputWriter(UTF_8)) {
      statements.write(input);
    }
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0 || said.contains("ERROR:")) {
      throw new IOException("PostgreSQL could not be prepared: " + said.strip());
    }
  }
}
