package io.seatkeeper.server.auth;

import io.seatkeeper.core.command.KeyRole;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The secret key on whose behalf a thread is working. The audit log records its name, and its role
 * decides which {@link Secret secrets} a response contains. Buyers' public keys are not recorded.
 */
public final class CurrentApiKey {
  private static final ScopedValue<String> CURRENT = ScopedValue.newInstance();
  private static final ScopedValue<Reader> READER = ScopedValue.newInstance();

  private CurrentApiKey() {}

  /** The recipient of the response that a thread is building. */
  private static final class Reader {
    private final KeyRole role;
    private boolean asBuyer;

    Reader(KeyRole role) {
      this.role = role;
    }
  }

  /** The credential's name in the audit log; empty for none. */
  public static String nameOf(@Nullable Credential credential) {
    return credential != null && credential.secret() ? credential.name() : "";
  }

  /** The name of the key for which this thread works; empty for none. */
  public static String name() {
    return CURRENT.orElse("");
  }

  /** The role of the response's recipient; null for buyers and the node itself. */
  static @Nullable KeyRole role() {
    return READER.isBound() && !READER.get().asBuyer ? READER.get().role : null;
  }

  /** Lets a caller who has presented an order's key see what its buyer sees, from now on. */
  public static void grantBuyerView() {
    if (READER.isBound()) {
      READER.get().asBuyer = true;
    }
  }

  /** Runs work on behalf of a caller who receives its result. */
  public static <T> T callAs(@Nullable Credential credential, Callable<T> work) throws Exception {
    return credential == null || !credential.secret()
        ? work.call()
        : bind(credential.name(), credential.role()).call(work::call);
  }

  /** The bindings for work on behalf of a secret key, which another cell may have authenticated. */
  public static ScopedValue.Carrier bind(String name, KeyRole role) {
    return ScopedValue.where(CURRENT, name).where(READER, new Reader(role));
  }

  /** Runs work that is attributed to a key but produces no response. */
  public static void runAs(String name, Runnable work) {
    if (name.isEmpty()) {
      work.run();
    } else {
      ScopedValue.where(CURRENT, name).run(work);
    }
  }

  /** Attributes work to a key that another cell has authenticated. */
  public static <T> T callOnBehalfOf(
      String name, ScopedValue.CallableOp<T, InterruptedException> work)
      throws InterruptedException {
    return ScopedValue.where(CURRENT, name).call(work);
  }
}
