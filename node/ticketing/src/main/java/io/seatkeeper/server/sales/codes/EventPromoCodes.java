package io.seatkeeper.server.sales.codes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.auth.SignedPromoCodes;
import io.seatkeeper.server.sales.codes.PromoCodeRequests.CodeTerms;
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
   * @param code the original spelling, which orders refer to
   * @param plain the normalised form
   */
  @Json
  public record KeptCode(String code, String plain, CodeTerms terms, boolean ended) {}

  /**
   * A list of codes created in bulk.
   *
   * @param first the first of their consecutive numbers
   * @param key the signing key
   */
  @Json
  public record KeptList(
      String list, String name, int first, int codes, String key, CodeTerms terms, boolean ended) {
    /** The first number of an imported list. No generated code has it. */
    public static final int IMPORTED = SignedPromoCodes.MAX_CODES;

    /** Whether the codes are stored as {@link ImportedCodes}. */
    public boolean isImported() {
      return first == IMPORTED;
    }

    /** Returns the maximum number of orders per code. */
    public int maxOrders() {
      return terms.mostOrders() == null ? 1 : terms.mostOrders();
    }

    public boolean containsNumber(int number) {
      return number >= first && number - first < codes;
    }
  }

  /**
   * A matched promo code.
   *
   * @param name the spelling that orders refer to
   * @param maxOrders 0 if unlimited
   */
  public record CodeMatch(String name, CodeTerms terms, int maxOrders, boolean ended) {}

  /** Folds a code and removes spaces and hyphens, which buyers enter inconsistently. */
  public static String normalise(String input) {
    return NormalizedText.fold(input).replace("-", "").replace(" ", "");
  }

  @Nullable CodeMatch find(String input) {
    String plainCode = normalise(input);
    for (KeptCode code : codes) {
      if (code.plain().equals(plainCode)) {
        Integer limit = code.terms().mostOrders();
        return new CodeMatch(code.code(), code.terms(), limit == null ? 0 : limit, code.ended());
      }
    }
    KeptList list = listContaining(SignedPromoCodes.parseNumber(plainCode));
    if (list == null) {
      return null;
    }
    SignedPromoCodes signedCodes = new SignedPromoCodes(list.key());
    return signedCodes.isValid(plainCode)
        ? new CodeMatch(
            signedCodes.code(SignedPromoCodes.parseNumber(plainCode)),
            list.terms(),
            list.maxOrders(),
            list.ended())
        : null;
  }

  /** Whether there is no code that anybody could use. */
  public boolean isEmpty() {
    return codes.stream().allMatch(KeptCode::ended) && lists.stream().allMatch(KeptList::ended);
  }

  /** Returns the terms of the codes and lists that have not ended, by name. */
  public Map<String, CodeTerms> activeTerms(Instant now) {
    Map<String, CodeTerms> terms = new LinkedHashMap<>();
    codes.stream()
        .filter(code -> !code.ended() && !code.terms().isExpired(now))
        .forEach(code -> terms.put(code.code(), code.terms()));
    lists.stream()
        .filter(list -> !list.ended() && !list.terms().isExpired(now))
        .forEach(list -> terms.put(list.name(), list.terms()));
    return terms;
  }

  /** The list with a key; null for none. */
  public @Nullable KeptList findList(String key) {
    return lists.stream().filter(list -> list.list().equals(key)).findFirst().orElse(null);
  }

  /** Returns the list that contains a code number; null for none. */
  public @Nullable KeptList listContaining(int number) {
    return lists.stream().filter(list -> list.containsNumber(number)).findFirst().orElse(null);
  }

  /**
   * Returns the codes for another date of the event. Lists are never copied.
   *
   * @param sameSale whether to copy the individual codes
   * @param shift shifts a time to the other date
   */
  public EventPromoCodes forCopy(boolean sameSale, UnaryOperator<@Nullable String> shift) {
    List<KeptCode> shiftedCodes =
        codes.stream()
            .map(code ->
                new KeptCode(code.code, code.plain, code.terms.shiftTimes(shift), code.ended))
            .toList();
    return new EventPromoCodes(hidden, sameSale ? shiftedCodes : List.of(), List.of());
  }

  public EventPromoCodes withHidden(List<String> types) {
    return new EventPromoCodes(List.copyOf(types), codes, lists);
  }

  /** Adds a code, or replaces the one with the same normalised form. */
  public EventPromoCodes with(KeptCode code) {
    return new EventPromoCodes(
        hidden, upsert(codes, code, other -> other.plain().equals(code.plain())), lists);
  }

  /** Adds a list, or replaces the one with the same key. */
  public EventPromoCodes with(KeptList list) {
    return new EventPromoCodes(
        hidden, codes, upsert(lists, list, other -> other.list().equals(list.list())));
  }

  private static <T> List<T> upsert(List<T> before, T element, Predicate<T> isReplaced) {
    List<T> result = new ArrayList<>(before);
    result.replaceAll(other -> isReplaced.test(other) ? element : other);
    if (!result.contains(element)) {
      result.add(element);
    }
    return result;
  }
}
