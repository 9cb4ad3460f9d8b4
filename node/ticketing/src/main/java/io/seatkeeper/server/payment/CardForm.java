package io.seatkeeper.server.payment;

import java.util.List;

/**
 * How the built-in page takes a card that no node may see: with a script of the provider's.
 *
 * @param key the provider's public key for the page
 * @param script where the script is
 * @param scripts from where it loads more scripts
 * @param frames whose frames it shows
 * @param calls whom it asks
 */
public record CardForm(
    String key, String script, List<String> scripts, List<String> frames, List<String> calls) {
  public CardForm {
    scripts = List.copyOf(scripts);
    frames = List.copyOf(frames);
    calls = List.copyOf(calls);
  }
}
