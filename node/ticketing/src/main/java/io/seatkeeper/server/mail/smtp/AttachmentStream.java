package io.seatkeeper.server.mail.smtp;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.ext.mail.MailAttachment;
import org.jspecify.annotations.Nullable;

/**
 * An attachment as a stream of one buffer. The mail client writes a stream at once, but a buffer
 * with one system call and one packet for every 76 characters.
 */
final class AttachmentStream implements ReadStream<Buffer> {
  private @Nullable Buffer unsent;
  private @Nullable Handler<Buffer> handler;
  private @Nullable Handler<Void> endHandler;

  private AttachmentStream(Buffer content) {
    this.unsent = content;
  }

  /** Returns an attachment that can be sent only once. */
  static MailAttachment attachmentOf(Buffer content) {
    return MailAttachment.create()
        .setStream(new AttachmentStream(content))
        .setSize(content.length());
  }

  @Override
  public ReadStream<Buffer> handler(@Nullable Handler<Buffer> newHandler) {
    handler = newHandler;
    return this;
  }

  @Override
  public ReadStream<Buffer> endHandler(@Nullable Handler<Void> handler) {
    endHandler = handler;
    return this;
  }

  @Override
  public ReadStream<Buffer> exceptionHandler(@Nullable Handler<Throwable> unused) {
    return this;
  }

  /** It starts paused. The client's pipe sets both handlers, and then resumes it. */
  @Override
  public ReadStream<Buffer> pause() {
    return this;
  }

  @Override
  public ReadStream<Buffer> resume() {
    return fetch(1);
  }

  @Override
  public ReadStream<Buffer> fetch(long amount) {
    Buffer content = unsent;
    if (amount > 0 && content != null && handler != null) {
      unsent = null;
      handler.handle(content);
      if (endHandler != null) {
        endHandler.handle(null);
      }
    }
    return this;
  }
}
