package io.seatkeeper.server.mail.smtp;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.text.UrlInput;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The mail server that a node currently uses: the configured one, or else the one that the owner
 * chose.
 */
public final class ActiveMailServer {
  private final @Nullable MailSettings configured;
  private volatile @Nullable MailSettings chosen;
  private volatile String chosenPagesUrl = "";
  private volatile Predicate<String> permitted = _ -> true;
  private volatile BooleanSupplier live = () -> false;

  /**
   * Creates the holder, with no server chosen yet.
   *
   * @param configured null if the configuration has no mail server
   */
  public ActiveMailServer(@Nullable MailSettings configured) {
    this.configured = configured;
  }

  /**
   * Applies the owner's choice.
   *
   * @param settings null to send no email
   * @param pages the pages' public URL; empty if not set
   */
  public void choose(@Nullable MailSettings settings, String pages) {
    chosen = settings;
    chosenPagesUrl = pages;
  }

  /**
   * Sets the rules that depend on the workspaces.
   *
   * @param workspaces those that may use the mail server
   * @param isLive whether there is a live workspace
   */
  public void restrictTo(Predicate<String> workspaces, BooleanSupplier isLive) {
    permitted = workspaces;
    live = isLive;
  }

  /**
   * Whether emails may link to an origin. In live mode, only the operator's configuration can
   * choose a loopback address, because no buyer could open it. Not for event loops.
   */
  public boolean mayLinkTo(String origin) {
    return !origin.isEmpty() && (isFixed() || !UrlInput.isLoopback(origin) || !live.getAsBoolean());
  }

  /** Rejects an email that would be sent at once, unless it may link to its origin. */
  public void requireLinkable(String origin) {
    if (!mayLinkTo(origin)) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "Emails need the public address of your pages for their links. Set it first.")
          .toException();
    }
  }

  /** Whether a workspace may use the mail server and see its settings. Not for event loops. */
  public boolean isAllowedFor(String workspace) {
    return permitted.test(workspace);
  }

  /** Whether the configuration sets the server, which overrides the owner's choice. */
  public boolean isFixed() {
    return configured != null;
  }

  /** Returns null if email is disabled. */
  public @Nullable MailSettings settings() {
    return configured == null ? chosen : configured;
  }

  public boolean isEnabled() {
    return settings() != null;
  }

  /** The pages' public URL; empty to use each request's own origin. */
  public String pagesUrl() {
    return configured == null ? chosenPagesUrl : configured.pages();
  }
}
