package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands before a mail server of this process, and answers in its place where a test wants that.
 */
public final class FaultyMailProxy implements AutoCloseable {
  private static final String END_OF_LETTER = ".";

  private final TestMailServer smtp;
  private final ServerSocket socket;

  /** Whether nobody hears that a letter was received. */
  private final AtomicBoolean mute = new AtomicBoolean();

  private final AtomicInteger sessions = new AtomicInteger();
  private final AtomicInteger peakSessions = new AtomicInteger();
  private volatile String greeting = "";
  private volatile String rejected = "nobody";
  private volatile String rejection = "";
  private volatile String letterRejection = "";

  /** What logs in; empty where nobody has to. */
  private volatile String login = "";

  public FaultyMailProxy(TestMailServer smtp) {
    this.smtp = smtp;
    try {
      this.socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  public int port() {
    return socket.getLocalPort();
  }

  /** The largest number of sessions that were open at once. */
  public int peakSessions() {
    return peakSessions.get();
  }

  /** The latest EHLO command. */
  public String greeting() {
    return greeting;
  }

  /** Keeps its word on letters to itself from now on, or tells it again. */
  public void mute(boolean on) {
    mute.set(on);
  }

  /** Rejects an address with some words. */
  public void reject(String address, String words) {
    rejection = words;
    rejected = address;
  }

  /** Rejects letters to an address once it has them, with some words. */
  public void rejectLetters(String address, String words) {
    rejected = address;
    letterRejection = words;
  }

  /** Lets somebody in with a token alone, as XOAUTH2 has it. */
  public void admit(String user, String token) {
    String text = "user=" + user + "\1auth=Bearer " + token + "\1\1";
    login = Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        Socket caller = socket.accept();
        Thread.ofVirtual().start(() -> serve(caller));
      } catch (IOException _) {
        // Closed.
      }
    }
  }

  private void serve(Socket caller) {
    peakSessions.accumulateAndGet(sessions.incrementAndGet(), Math::max);
    boolean quit = false;
    try (caller;
        Socket server = new Socket(InetAddress.getLoopbackAddress(), smtp.port())) {
      BufferedReader callerReader = reader(caller);
      BufferedReader answered = reader(server);
      pass(answered, caller);
      boolean inLetter = false;
      boolean rejects = false;
      boolean isIn = login.isEmpty();
      for (String line = callerReader.readLine(); line != null; line = callerReader.readLine()) {
        if (line.startsWith("EHLO")) {
          greeting = line;
        }
        if (!inLetter && line.equals("QUIT")) {
          quit = true;
          sessions.decrementAndGet();
        }
        if (line.startsWith("AUTH")) {
          isIn = line.equals("AUTH XOAUTH2 " + login);
          write(caller, isIn ? "235 2.7.0 Accepted" : "535 5.7.3 Authentication unsuccessful");
          continue;
        }
        if (line.startsWith("MAIL") && !isIn) {
          write(caller, "530 5.7.57 Client not authenticated");
          continue;
        }
        if (line.startsWith("RCPT")) {
          rejects = line.contains(rejected);
          if (rejects && letterRejection.isEmpty()) {
            write(caller, rejection);
            continue;
          }
        }
        if (inLetter && line.equals(END_OF_LETTER) && rejects) {
          write(caller, letterRejection);
          return;
        }
        if (line.startsWith("EHLO") && !login.isEmpty()) {
          write(caller, "250-AUTH XOAUTH2");
        }
        write(server, line);
        boolean ends = inLetter && line.equals(END_OF_LETTER);
        if (ends && mute.get()) {
          answered.readLine();
          // Whoever waits for an answer goes on to wait.
          callerReader.readLine();
          return;
        }
        if (!inLetter || ends) {
          pass(answered, caller);
        }
        if (quit) {
          // The client frees its connection only once the server has closed it.
          return;
        }
        inLetter = inLetter ? !ends : line.equals("DATA");
      }
    } catch (IOException _) {
      // One of them has gone.
    } finally {
      sessions.addAndGet(quit ? 0 : -1);
    }
  }

  private static BufferedReader reader(Socket from) throws IOException {
    return new BufferedReader(new InputStreamReader(from.getInputStream(), ISO_8859_1));
  }

  /** Passes an answer on: all lines but the last have a dash behind their number. */
  private static void pass(BufferedReader answered, Socket caller) throws IOException {
    String line = answered.readLine();
    while (line != null && line.length() > 3 && line.charAt(3) == '-') {
      write(caller, line);
      line = answered.readLine();
    }
    if (line == null) {
      throw new IOException("the server has gone");
    }
    write(caller, line);
  }

  private static void write(Socket to, String line) throws IOException {
    OutputStream out = to.getOutputStream();
    out.write((line + "\r\n").getBytes(ISO_8859_1));
    out.flush();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
