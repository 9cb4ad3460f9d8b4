package io.seatkeeper.server.pages;

import java.util.concurrent.CompletionStage;

/** Looks up the public key that the page may use. */
@FunctionalInterface
public interface PageKeyLookup {

  /**
   * The public key with which the page sells an event; empty when it does not, or the event is
   * unknown. Must not block; a failure is as good as no key. Anybody who opens the page sees it.
   */
  CompletionStage<String> publicKey(String event);
}
