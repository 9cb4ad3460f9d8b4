package io.seatkeeper.server.translations;

/** The texts of emails to waiting fans, sellers and ticket recipients, for one event. */
public record ResaleTexts(EmailTexts emailTexts, String event) {
  private String text(String name) {
    return emailTexts.text(name).replace("{event}", event);
  }

  public String offer(String deadline) {
    return text("mail.offer").replace("{time}", deadline);
  }

  public String waitingChanged() {
    return text("mail.waitingChanged");
  }

  public String waitingConfirm() {
    return text("mail.waitingConfirm");
  }

  public String waitingLinkLabel() {
    return text("mail.waitingOpen");
  }

  public String waitingIgnoreHint() {
    return text("mail.waitingNot");
  }

  public String waitingSubject() {
    return text("mail.waitingSubject");
  }

  public String offerLinkLabel() {
    return text("mail.offerOpen");
  }

  public String offerDecline() {
    return text("mail.offerDecline");
  }

  public String offerSubject() {
    return text("mail.offerSubject");
  }

  public String transfer(String sender) {
    return sender.isEmpty()
        ? text("mail.transfer")
        : text("mail.transferFrom").replace("{name}", sender);
  }

  public String transferLinkLabel() {
    return text("mail.transferOpen");
  }

  public String transferSubject(String sender) {
    return sender.isEmpty()
        ? text("mail.transferSubject")
        : text("mail.transferFromSubject").replace("{name}", sender);
  }

  public String transferReceived() {
    return text("mail.transferReceived");
  }

  public String transferMoved() {
    return text("mail.transferMoved");
  }

  public String transferCancelled() {
    return text("mail.transferCancelled");
  }

  public String remainingTicketsIntro() {
    return text("mail.resoldRemaining");
  }

  public String soldSubject() {
    return text("mail.soldSubject");
  }

  public String transferAccepted() {
    return text("mail.transferAccepted");
  }

  public String acceptedSubject() {
    return text("mail.transferAcceptedSubject");
  }

  public String notResold() {
    return text("mail.notResold");
  }

  public String notResoldSubject() {
    return text("mail.notResoldSubject");
  }

  public String offerEnded() {
    return text("mail.offerEnded");
  }

  public String offerEndedSubject() {
    return text("mail.offerEndedSubject");
  }

  public String limitReached() {
    return text("mail.waitingLimit");
  }

  public String waitingCancelled() {
    return text("mail.waitingCancelled");
  }

  public String receivedLinks() {
    return text("mail.receivedLinks");
  }

  public String total(String amount) {
    return text("waiting.total").replace("{amount}", amount);
  }

  public String waitingTitle() {
    return text("waiting.title");
  }
}
