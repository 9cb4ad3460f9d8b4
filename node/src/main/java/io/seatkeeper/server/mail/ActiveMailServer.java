package io.seatkeeper.server.mail;

import org.jspecify.annotations.Nullable;

/**
 * The mail server that a node uses now: as its configuration says, else as the owner has chosen.
 */
public final class ActiveMailServer {
  private final @Nullable MailSettings configured;
  private volatile @Nullable MailSettings chosen;
  private volatile String chosenPages = "";
  private volatile @Nullable String liveWorkspace;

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

  /** From now on only this workspace uses the mail server: the trial has ended. */
  public void reserveFor(String workspace) {
    liveWorkspace = workspace;
  }

  /** Whether a workspace may use the mail server and see its settings. */
  public boolean serves(String workspace) {
    String live = liveWorkspace;
    return live == null || live.equals(workspace);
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
