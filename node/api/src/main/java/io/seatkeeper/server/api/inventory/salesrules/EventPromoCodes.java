package io.seatkeeper.server.api.inventory.salesrules;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeRequests.CodeTerms;
import io.seatkeeper.server.auth.SignedPromoCodes;
import io.seatkeeper.server.text.NormalizedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stored promo codes of an event.
 *
 * @param hidden the keys of ticket types that nobody sees without a code
 */
@Json
public record EventPromoCodes(List<String> hidden, List<KeptCode> codes, List<KeptList> lists) {
  public static final EventPromoCodes NONE = new EventPromoCodes(List.of(), List.of(), List.of());

  /**
   * A code with a text of the organiser's choice.
   *
   * @param code as it was typed at first: orders know it by this
   * @param plain how it is compared
   */
  @Json
  public record KeptCode(String code, String plain, CodeTerms terms, boolean ended) {}

  /**
   * Codes that were made together.
   *
   * @param first the number of the first of them; the others follow
   * @param key signs them
   */
  @Json
  public record KeptList(
      String list, String name, int first, int codes, String key, CodeTerms terms, boolean ended) {
    /** What stands for the first number where the organiser brings the codes: none has it. */
    public static final int OWN = SignedPromoCodes.NUMBERS;

    /** Whether the organiser brings its codes: they are then kept as {@link ImportedCodes}. */
    public boolean isOwn() {
      return first == OWN;
    }

    /** How many orders may use each of them. */
    public int mostOrders() {
      return terms.mostOrders() == null ? 1 : terms.mostOrders();
    }

    public boolean has(int number) {
      return number >= first && number - first < codes;
    }
  }

  /**
   * A code that is there.
   *
   * @param name what orders know it by
   * @param mostOrders how many orders may use it; 0 for any number
   */
  public record Found(String name, CodeTerms terms, int mostOrders, boolean ended) {}

  /** A code as it is compared: people leave blanks and dashes out, and put others in. */
  public static String plain(String typed) {
    return NormalizedText.fold(typed).replace("-", "").replace(" ", "");
  }

  /** The code that somebody typed; null when there is none. */
  @Nullable Found find(String typed) {
    String plain = plain(typed);
    for (KeptCode code : codes) {
      if (code.plain().equals(plain)) {
        Integer most = code.terms().mostOrders();
        return new Found(code.code(), code.terms(), most == null ? 0 : most, code.ended());
      }
    }
    KeptList list = listOf(SignedPromoCodes.number(plain));
    if (list == null) {
      return null;
    }
    SignedPromoCodes signed = new SignedPromoCodes(list.key());
    return signed.isCode(plain)
        ? new Found(
            signed.code(SignedPromoCodes.number(plain)),
            list.terms(),
            list.mostOrders(),
            list.ended())
        : null;
  }

  /** Whether there is no code that anybody could use. */
  boolean isEmpty() {
    return codes.stream().allMatch(KeptCode::ended) && lists.stream().allMatch(KeptList::ended);
  }

  /** What codes and lists do that have not ended, by what the organiser calls them. */
  public Map<String, CodeTerms> living(Instant now) {
    Map<String, CodeTerms> living = new LinkedHashMap<>();
    codes.stream()
        .filter(code -> !code.ended() && !code.terms().isOver(now))
        .forEach(code -> living.put(code.code(), code.terms()));
    lists.stream()
        .filter(list -> !list.ended() && !list.terms().isOver(now))
        .forEach(list -> living.put(list.name(), list.terms()));
    return living;
  }

  /** The list with a key; null for none. */
  public @Nullable KeptList named(String key) {
    return lists.stream().filter(list -> list.list().equals(key)).findFirst().orElse(null);
  }

  /** The list with a number. */
  public @Nullable KeptList listOf(int number) {
    return lists.stream().filter(list -> list.has(number)).findFirst().orElse(null);
  }

  /**
   * What another date of the event has of them. A code of a list is for one event.
   *
   * @param sameSale whether the other date is sold in the same way, with codes that people know
   * @param moved what a time of this date is for the other one
   */
  public EventPromoCodes forCopy(boolean sameSale, UnaryOperator<@Nullable String> moved) {
    List<KeptCode> moving =
        codes.stream()
            .map(code -> new KeptCode(code.code, code.plain, code.terms.movedBy(moved), code.ended))
            .toList();
    return new EventPromoCodes(hidden, sameSale ? moving : List.of(), List.of());
  }

  /** The same with other ticket types that need a code. */
  public EventPromoCodes withHidden(List<String> types) {
    return new EventPromoCodes(List.copyOf(types), codes, lists);
  }

  /** The same with a code in place of the one that reads the same, or as a new one. */
  public EventPromoCodes with(KeptCode code) {
    return new EventPromoCodes(
        hidden, put(codes, code, other -> other.plain().equals(code.plain())), lists);
  }

  /** The same with a list in place of the one of that key, or as a new one. */
  public EventPromoCodes with(KeptList list) {
    return new EventPromoCodes(
        hidden, codes, put(lists, list, other -> other.list().equals(list.list())));
  }

  private static <T> List<T> put(List<T> before, T one, Predicate<T> isReplaced) {
    List<T> all = new ArrayList<>(before);
    all.replaceAll(other -> isReplaced.test(other) ? one : other);
    if (!all.contains(one)) {
      all.add(one);
    }
    return all;
  }
}
