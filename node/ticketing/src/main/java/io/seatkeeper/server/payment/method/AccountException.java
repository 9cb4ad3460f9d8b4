package io.seatkeeper.server.payment.method;

/** A call about a {@link MerchantAccount} failed. The message tells its owner what to do. */
public final class AccountException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean temporary;

  public AccountException(String message, boolean temporary) {
    super(message);
    this.temporary = temporary;
  }

  /** Whether the provider gave no answer, as opposed to rejecting the key or the request. */
  public boolean isTemporary() {
    return temporary;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
