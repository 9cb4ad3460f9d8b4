package io.seatkeeper.server.http;

import com.icegreen.greenmail.store.FolderException;
import com.icegreen.greenmail.store.MailFolder;
import com.icegreen.greenmail.store.StoredMessage;
import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.MailSettings.Security;
import io.seatkeeper.server.tickets.ParsedPdf;
import io.seatkeeper.testsupport.Until;
import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** A mail server of this process, on loopback, and what it received. */
public final class TestMailServer implements AutoCloseable {
  private static final String HOST = "127.0.0.1";

  private final GreenMail server;

  private TestMailServer(int port) {
    this.server = new GreenMail(new ServerSetup(port, HOST, ServerSetup.PROTOCOL_SMTP));
    server.start();
  }

  /** A server on a free port. */
  public static TestMailServer open() {
    return new TestMailServer(0);
  }

  /** The same on a certain port. */
  public static TestMailServer at(int port) {
    return new TestMailServer(port);
  }

  public int port() {
    return server.getSmtp().getPort();
  }

  /** How a node sends mail with it. */
  public MailSettings settings(String pages) {
    return settings(port(), pages);
  }

  public static MailSettings settings(int port, String pages) {
    return new MailSettings(
        HOST,
        port,
        Security.NONE,
        "",
        "",
        "tickets@example.org",
        "Bühne am Fluß, Kasse",
        "office@example.org",
        pages,
        null);
  }

  /** The same for a server that wants a token, which is in a file. */
  public static MailSettings settings(int port, Path token) {
    return new MailSettings(
        HOST,
        port,
        Security.NONE,
        "tickets@example.org",
        "",
        "tickets@example.org",
        "",
        "",
        "https://tickets.example",
        token);
  }

  /** A fresh node that sends mail with it. */
  public TestServer serverIn(Path directory) {
    return TestServer.start(
        TestServer.config(directory).withMail(settings("https://tickets.example")),
        TestWebhook.settings());
  }

  /** A fresh node that sends mail with it, and whose time {@link TestServer#advance} moves. */
  public TestServer adjustableServerIn(Path directory) {
    return TestServer.start(
        TestServer.adjustableConfig(directory).withMail(settings("https://tickets.example")));
  }

  /** A fresh node whose emails link to its own pages, so that a browser can follow them. */
  public TestServer browsableServerIn(Path directory) {
    int port = FreePort.any();
    return TestServer.start(
        TestServer.config(directory).onPort(port).withMail(settings("http://localhost:" + port)));
  }

  /** A fresh node whose owner has named it: the configuration has no word of mail. */
  public TestServer connectedServerIn(Path directory) {
    TestServer node = TestServer.start(TestServer.config(directory), TestWebhook.settings());
    TestShop.succeeded(node.put("/v1/connections/mail", account()));
    return node;
  }

  /** What an owner says to name it. */
  public String account() {
    return """
    {"host":"%s","port":%d,"security":"none","from":"tickets@example.org"}
    """
        .formatted(HOST, port());
  }

  /** The letters it has; those to one address are in the order in which they came. */
  public List<Received> emails() {
    return Stream.of(server.getReceivedMessages()).map(Received::new).toList();
  }

  /** Waits for an address's nth email, counted from 1. */
  public Received awaitEmail(String address, int number) {
    Until.holds(number + " emails to " + address, () -> emailsTo(address).size() >= number);
    return emailsTo(address).get(number - 1);
  }

  /** The emails to one address, in the order in which they came. */
  public List<Received> emailsTo(String address) {
    return server
        .getUserManager()
        .findUsers(user -> user.getEmail().equals(address))
        .flatMap(user -> inbox(user).stream())
        .map(message -> new Received(message.getMimeMessage()))
        .toList();
  }

  /** A copy: GreenMail's own search reads the list while mails arrive in it. */
  private List<StoredMessage> inbox(GreenMailUser user) {
    try {
      MailFolder inbox = server.getManagers().getImapHostManager().getInbox(user);
      return inbox == null ? List.of() : new ArrayList<>(inbox.getMessages());
    } catch (FolderException e) {
      throw new AssertionError(e);
    }
  }

  /** A letter as its reader has it. */
  public record Received(MimeMessage message) {
    /** A header as it is on the wire; empty for none. */
    public String header(String name) {
      try {
        String[] values = message.getHeader(name);
        return values == null ? "" : String.join("|", values);
      } catch (MessagingException e) {
        throw new AssertionError(e);
      }
    }

    public String subject() {
      try {
        return message.getSubject();
      } catch (MessagingException e) {
        throw new AssertionError(e);
      }
    }

    /** The part of a type, such as {@code text/plain}. */
    public String text(String type) {
      try {
        return (String) part((Multipart) message.getContent(), type).getContent();
      } catch (IOException | MessagingException e) {
        throw new AssertionError(e);
      }
    }

    /** The tickets that came with it. */
    public ParsedPdf pdf() {
      try (InputStream paper =
          part((Multipart) message.getContent(), "application/pdf").getInputStream()) {
        return ParsedPdf.of(paper.readAllBytes());
      } catch (IOException | MessagingException e) {
        throw new AssertionError(e);
      }
    }

    /** The inline images of a content type, in their order. */
    public List<BufferedImage> images(String type) throws IOException, MessagingException {
      List<BufferedImage> images = new ArrayList<>();
      for (BodyPart part : parts((Multipart) message.getContent()).toList()) {
        if (isOf(part, type)) {
          images.add(ImageIO.read(part.getInputStream()));
        }
      }
      return images;
    }

    private static BodyPart part(Multipart parts, String type)
        throws IOException, MessagingException {
      return parts(parts)
          .filter(part -> isOf(part, type))
          .findFirst()
          .orElseThrow(() -> new AssertionError("no part " + type));
    }

    private static Stream<BodyPart> parts(Multipart parts) throws IOException, MessagingException {
      Stream<BodyPart> all = Stream.empty();
      for (int at = 0; at < parts.getCount(); at++) {
        BodyPart part = parts.getBodyPart(at);
        all =
            Stream.concat(
                all, part.getContent() instanceof Multipart inner ? parts(inner) : Stream.of(part));
      }
      return all;
    }

    private static boolean isOf(BodyPart part, String type) {
      try {
        return part.isMimeType(type);
      } catch (MessagingException e) {
        throw new AssertionError(e);
      }
    }
  }

  @Override
  public void close() {
    server.stop();
  }
}
