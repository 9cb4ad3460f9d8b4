package io.seatkeeper.server.auth;

import io.seatkeeper.core.command.KeyRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** The link generation that a request's key has opened, by order. */
  private static final ScopedValue<Map<List<String>, Integer>> OPENED = ScopedValue.newInstance();

  /**
   * Records the generation of an order's link that the caller has presented, or was just issued.
   */
  public static void grantGeneration(String group, String reference, int generation) {
    if (OPENED.isBound()) {
      OPENED.get().put(List.of(group, reference), generation);
    }
  }

  /** Whether the caller has opened an order with a link from before a generation. */
  public static boolean hasEarlierGeneration(String group, String reference, int generation) {
    return generation > 0
        && OPENED.isBound()
        && OPENED.get().getOrDefault(List.of(group, reference), generation) < generation;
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
    Map<List<String>, Integer> opened = new HashMap<>();
    return (credential == null || !credential.secret()
            ? ScopedValue.where(OPENED, opened)
            : bind(credential.name(), credential.role()).where(OPENED, opened))
        .call(work::call);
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
