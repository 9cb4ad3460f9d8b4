package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.CANCELLED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USED;

import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ColumnVocabulary;
import io.seatkeeper.server.sheets.columns.ValueShape;
import io.seatkeeper.server.sheets.values.ColumnHeaderNormalizer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The keywords that lists of guests and of codes share: those of statuses. */
final class ListVocabulary implements ColumnVocabulary {
  private static final Pattern ENDS =
      Pattern.compile("invalid|ungultig|suspend|gesperrt|expired|lapsed|unpaid|withdr|archived");
  private static final Pattern STATUS_NOUNS = Pattern.compile("status|statut|stato|estado|etat");
  private static final Pattern DECIDES =
      Pattern.compile(
          STATUS_NOUNS.pattern()
              + "|paid|payment|bezahlt|paye|pagad|pagat|valid$|activ[eo]?$|aktiv$|attending|confirmed|bestatigt|approved|publish");

  /** These make it the status of something else. */
  private static final Pattern OTHER_SUBJECT =
      Pattern.compile(
          "method|type|check|marital|fulfil|deliver|ship(ping|ped)?$|e?mail|newsletter|market|consent|by$|with$");

  private static final Pattern AGREES =
      Pattern.compile("(?i)(yes|no|ja|nein|oui|non|s[ií])[,!] .*");
  private static final Set<String> LIKELY_VALID =
      Set.of("publish", "published", "enabled", "unused", "current", "live", "available", "new");

  private static final int MAX_PHRASES = 4;

  private final ListForm form;
  private final ColumnHints hints;
  private final StatusKeywords statuses;
  private final UnpaidRule unpaid;

  ListVocabulary(ListForm form, ColumnHints hints, StatusKeywords statuses, UnpaidRule unpaid) {
    this.form = form;
    this.hints = hints;
    this.statuses = statuses;
    this.unpaid = unpaid;
  }

  static Set<ImportColumnKind> kindsOf(List<String> meanings) {
    return meanings.stream()
        .map(ImportColumnKind::ofParameter)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  @Override
  public String name() {
    return form.name();
  }

  @Override
  public String proposeMeaning(ColumnProfile column, List<String> meanings) {
    ImportColumnKind kind = hints.propose(column, kindsOf(meanings));
    kind = kind == null ? proposeStatus(column) : kind;
    return kind == null ? "" : kind.parameterName();
  }

  private @Nullable ImportColumnKind proposeStatus(ColumnProfile column) {
    boolean isConstant = column.isConstant();
    if (column.headingHas(ENDS)) {
      boolean hasMarks = column.anyMatch(CellWords::isYes) || column.emptyRows() > 0;
      return hasMarks && !column.allMatch(CellWords::isNo) ? CANCELLED : null;
    }
    if ((!column.shape().isWords() && !column.allMatch(CellWords::isYesOrNo))
        || column.allMatch(ListVocabulary::isZero)
        || column.headingHas(OTHER_SUBJECT)) {
      return null;
    }
    if (isHeadedAsEnded(column) && column.allMatch(CellWords::isYesOrNo)) {
      return column.anyMatch(CellWords::isYes) ? CANCELLED : null;
    }
    boolean isNamed = isHeadedAsStatus(column);
    boolean saysUnpaid = column.anyMatch(text -> RowStatus.of(text) == RowStatus.UNPAID);
    boolean saysValid =
        column.values().size() <= MAX_PHRASES
            && column.anyMatch(text -> isValidWord(text) || AGREES.matcher(text).matches());
    boolean decides =
        isConstant
            ? isNamed && (saysUnpaid || column.allMatch(CellWords::isNo))
            : isNamed || saysUnpaid || saysValid;
    return decides ? ImportColumnKind.STATUS : null;
  }

  /** Everybody at a free event has paid nothing. */
  private static boolean isZero(String text) {
    return CellWords.normalise(text).matches("0+");
  }

  /** A yes under a heading such as Waitlisted gives a row that status. */
  private static boolean isHeadedAsEnded(ColumnProfile column) {
    List<String> words = ColumnHeaderNormalizer.wordsOf(column.heading());
    return IntStream.range(0, words.size())
        .anyMatch(i -> RowStatus.hasEnded(String.join("", words.subList(i, words.size()))));
  }

  /**
   * A word after the keyword may change the subject, as in Attending As. The values must then look
   * like statuses.
   */
  private static boolean isHeadedAsStatus(ColumnProfile column) {
    return column.headingHas(DECIDES)
        && (column.headingHas(STATUS_NOUNS)
            || DECIDES
                .matcher(ColumnHeaderNormalizer.wordsOf(column.heading()).getLast())
                .lookingAt()
            || column.anyMatch(text ->
                isValidWord(text)
                    || RowStatus.isWarning(text)
                    || CellWords.isYesOrNo(AGREES.matcher(text).replaceFirst("$1"))));
  }

  /** A bare 0 under a heading such as Paid may be an amount, or mean no. */
  @Override
  public boolean warnsOfAllRows(ColumnProfile column) {
    return ColumnVocabulary.super.warnsOfAllRows(column)
        || (column.headingHas(DECIDES) && column.allMatch("0"::equals));
  }

  /** Guest and Free are also roles and categories. */
  private static boolean isValidWord(String text) {
    return RowStatus.of(text) == RowStatus.VALID
        && !CellWords.isYesOrNo(text)
        && !StatusKeywords.isSymbol(text)
        && !Set.of("guest", "free", "frei", "comp", "complimentary")
            .contains(CellWords.normalise(text));
  }

  @Override
  public boolean isWarning(String text) {
    return RowStatus.isWarning(text);
  }

  @Override
  public boolean canHaveYesOrNo(String meaning) {
    return ImportColumnKind.canHaveYesOrNo(meaning);
  }

  @Override
  public boolean hasYesOrNo(String meaning, ColumnProfile column) {
    ImportColumnKind kind = ImportColumnKind.ofParameter(meaning);
    return kind != null
        && kind.takesYesOrNo()
        && (kind.isStatus() || column.shape() != ValueShape.SMALL_NUMBER);
  }

  @Override
  public @Nullable Boolean readKeyword(String meaning, ColumnProfile column, String text) {
    ImportColumnKind kind = Objects.requireNonNull(ImportColumnKind.ofParameter(meaning));
    if (!kind.isStatus()) {
      return readCount(kind, text);
    }
    // Beside "paid", an empty cell may mean "not paid". Beside only "cancelled", it is valid.
    if (text.isEmpty()
        && kind != CANCELLED
        && (column.saysNone()
            || column.anyMatch(other ->
                List.of(RowStatus.VALID, RowStatus.UNKNOWN)
                    .contains(statuses.read(kind, column.heading(), other))))) {
      return null;
    }
    if (kind != CANCELLED
        && StatusKeywords.isQualified(text)
        && !statuses.isUnpaidOrUnknown(text)) {
      return null;
    }
    return switch (statuses.read(kind, column.heading(), text)) {
      case VALID -> Boolean.valueOf(kind != CANCELLED);
      case ENDED -> Boolean.valueOf(kind == CANCELLED);
      case UNPAID, UNKNOWN ->
          (kind == ImportColumnKind.STATUS && !StatusKeywords.isSymbol(text))
              ? unpaid.books(text)
              : null;
    };
  }

  /** Reads a word in a column of uses or companions. */
  static @Nullable Boolean readCount(ImportColumnKind kind, String text) {
    if (text.isEmpty() || CellWords.isNo(text)) {
      return false;
    }
    boolean isYes =
        CellWords.isYes(text)
            || StatusKeywords.isEvidence(text)
            || (kind == USED && RowStatus.isUsedUp(text));
    return isYes ? true : null;
  }

  @Override
  public @Nullable Boolean proposeAnswer(String meaning, ColumnProfile column, String text) {
    if (!List.of(STATUS, ImportColumnKind.ACTIVE.parameterName()).contains(meaning)) {
      return CellWords.yesOrNo(text);
    }
    if (LIKELY_VALID.contains(CellWords.normalise(text))) {
      return true;
    }
    return RowStatus.isWarning(text)
        ? Boolean.FALSE
        : CellWords.yesOrNo(AGREES.matcher(text).replaceFirst("$1"));
  }

  @Override
  public ColumnAnswer withoutOverruled(ColumnAnswer remembered, ColumnProfile column) {
    return unpaid.given().isEmpty()
        ? remembered
        : remembered.without(
            column.values().stream()
                .map(ColumnProfile.Value::text)
                .filter(text -> statuses.format().parseStatus(text) == RowStatus.UNPAID)
                .map(ColumnAnswer::keyOf)
                .toList());
  }
}
