package io.seatkeeper.server.mail;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The mail server that a node currently uses: the configured one, or else the one that the owner
 * chose.
 */
public final class ActiveMailServer {
  private final @Nullable MailSettings configured;
  private volatile @Nullable MailSettings chosen;
  private volatile String chosenPages = "";
  private volatile Predicate<String> permitted = _ -> true;

  /**
   * Before the owner has chosen anything.
   *
   * @param configured null where the configuration says nothing
   */
  public ActiveMailServer(@Nullable MailSettings configured) {
    this.configured = configured;
  }

  /**
   * Takes what the owner has chosen.
   *
   * @param settings null for no mail
   * @param pages where buyers open the pages; empty where nobody has said it
   */
  public void choose(@Nullable MailSettings settings, String pages) {
    chosen = settings;
    chosenPages = pages;
  }

  /** Sets the rule for which workspaces may use the mail server. */
  public void restrictTo(Predicate<String> workspaces) {
    permitted = workspaces;
  }

  /** Whether a workspace may use the mail server and see its settings. Not for event loops. */
  public boolean serves(String workspace) {
    return permitted.test(workspace);
  }

  /** Whether the configuration says it, so that no choice counts. */
  public boolean isFixed() {
    return configured != null;
  }

  /** Null where buyers get no mail. */
  public @Nullable MailSettings settings() {
    return configured == null ? chosen : configured;
  }

  public boolean sends() {
    return settings() != null;
  }

  /** Where buyers open the pages; empty for wherever a request was sent to. */
  public String pages() {
    return configured == null ? chosenPages : configured.pages();
  }
}
