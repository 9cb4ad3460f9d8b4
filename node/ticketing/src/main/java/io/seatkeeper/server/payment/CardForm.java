package io.seatkeeper.server.payment;

import java.util.List;

/**
 * The provider's script with which the built-in page collects card details that no node may see.
 *
 * @param key the provider's public key for the page
 * @param script the script's URL
 * @param scripts the origins from which it loads more scripts
 * @param frames the origins whose frames and images it shows
 * @param calls the origins to which it sends requests
 */
public record CardForm(
    String key, String script, List<String> scripts, List<String> frames, List<String> calls) {
  public CardForm {
    scripts = List.copyOf(scripts);
    frames = List.copyOf(frames);
    calls = List.copyOf(calls);
  }
}
