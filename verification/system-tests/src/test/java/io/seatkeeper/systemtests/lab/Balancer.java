package io.seatkeeper.systemtests.lab;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A load balancer before one node, which keeps idle connections to it for a time of one's own. */
public final class Balancer implements AutoCloseable {
  private static final int CACHE_KEEP_MILLIS = 10_000;

  private final int port;
  private final Process process;

  private Balancer(int port, Path log, List<String> command) throws IOException {
    this.port = port;
    this.process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** HAProxy, which takes any idle connection for any request. */
  public static Balancer haproxy(Path folder, int node, int keepMillis) throws IOException {
    int port = FreePort.any();
    Path file =
        Files.writeString(
            Files.createDirectories(folder).resolve("haproxy.cfg"),
            """
            global
              nbthread 1
            defaults
              mode http
              timeout connect 5s
              timeout client 60s
              timeout server 60s
            frontend public
              bind 127.0.0.1:%d
              default_backend node
            backend node
              http-reuse always
              server n1 127.0.0.1:%d pool-purge-delay %dms
            """
                .formatted(port, node, keepMillis));
    String program = RequiredProgram.haproxy().path().toString();
    return new Balancer(
        port, folder.resolve("log"), List.of(program, "-db", "-f", file.toString()));
  }

  /** Nginx, which keeps connections only when it is told to. */
  public static Balancer nginx(Path folder, int node, int keepMillis) throws IOException {
    return nginx(folder, node, keepMillis, "access_log off;");
  }

  /**
   * Nginx as a cache that does what answers say, and nothing else.
   *
   * @param asked gets a line for each request that reaches the node
   */
  public static Balancer nginxCache(Path folder, int node, Path asked) throws IOException {
    return nginx(
        folder,
        node,
        CACHE_KEEP_MILLIS,
        """
        proxy_cache_path cache keys_zone=pages:1m;
        proxy_cache pages;
        proxy_cache_lock on;
        proxy_cache_use_stale updating;
        log_format path $request_uri;
        access_log %s path if=$upstream_addr;
        """
            .formatted(asked));
  }

  private static Balancer nginx(Path folder, int node, int keepMillis, String more)
      throws IOException {
    int port = FreePort.any();
    Path file =
        Files.writeString(
            Files.createDirectories(folder).resolve("nginx.conf"),
            """
            %s
            daemon off;
            pid nginx.pid;
            error_log stderr;
            events { worker_connections 4096; }
            http {
              %s
              client_body_temp_path client;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              upstream node {
                server 127.0.0.1:%d;
                keepalive 512;
                keepalive_timeout %dms;
              }
              server {
                listen 127.0.0.1:%d;
                location / {
                  proxy_pass http://node;
                  proxy_http_version 1.1;
                  proxy_set_header Connection "";
                }
              }
            }
            """
                .formatted(user(), more, node, keepMillis, port));
    String program = RequiredProgram.nginx().path().toString();
    return new Balancer(
        port,
        folder.resolve("log"),
        List.of(program, "-p", folder.toString(), "-c", file.toString()));
  }

  /** Started by root, nginx would work as somebody who may not write into a test's folder. */
  private static String user() {
    return System.getProperty("user.name").equals("root") ? "user root;" : "";
  }

  /** Where clients reach it. */
  public int port() {
    return port;
  }

  /** Ends it in order, so that it ends its own processes. */
  @Override
  public void close() {
    process.destroy();
  }
}
