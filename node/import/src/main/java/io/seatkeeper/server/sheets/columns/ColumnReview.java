package io.seatkeeper.server.sheets.columns;

import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.ListSample.ColumnValue;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects everything that is unclear about a list's columns into one question.
 *
 * <p>Call {@link #propose} and {@link #addDoubt} for ambiguous headings, then {@link
 * #reviewUnread}, and last {@link #applyAnswers}.
 */
public final class ColumnReview {
  public static final String OPTION = "columns";

  private static final int MAX_MESSAGES = 5;

  private final SheetRow headings;
  private final List<SheetRow> lines;
  private final ColumnVocabulary vocabulary;
  private final List<String> detected;
  private final List<String> proposed;
  private final List<ColumnAnswer> answers = new ArrayList<>();
  private final Map<Integer, ColumnProfile> profiles = new HashMap<>();
  private final List<Doubt> doubts = new ArrayList<>();

  /** Columns that were in doubt, whether they have been answered or not. */
  private final SortedSet<Integer> doubted = new TreeSet<>();

  /** Those columns, and all that are read as yes or no. */
  private final SortedMap<Integer, ValueReview> reviews = new TreeMap<>();

  private ColumnMemory earlierAnswers;
  private boolean isAnswered;
  private boolean usesMemory;

  /**
   * Something that a person must confirm.
   *
   * @param about column indexes, counted from 0
   */
  public record Doubt(Code code, List<Integer> about, String message) {}

  /**
   * @param headings an empty row if the list has none
   * @param lines the rows below them, without titles and totals
   * @param detected the meaning of each column by its heading; empty for none
   */
  public ColumnReview(
      SheetRow headings, List<SheetRow> lines, List<String> detected, ColumnVocabulary vocabulary) {
    this.headings = headings;
    this.lines = lines;
    this.vocabulary = vocabulary;
    this.detected = detected.stream().limit(ColumnAnswer.MAX_COLUMNS).toList();
    this.proposed = new ArrayList<>(this.detected);
    this.earlierAnswers = recall(AnswerMemory.EMPTY);
  }

  public List<SheetRow> lines() {
    return lines;
  }

  public ColumnProfile profile(int column) {
    return profiles.computeIfAbsent(
        column, _ -> new ColumnProfile(column, headings.cell(column), lines));
  }

  /** The meanings that are proposed so far, before any answers. */
  public List<String> proposedMeanings() {
    return Collections.unmodifiableList(proposed);
  }

  public void propose(int column, String meaning) {
    if (column < proposed.size()) {
      proposed.set(column, meaning);
    }
  }

  public void addDoubt(Doubt doubt) {
    List<Integer> columns =
        doubt.about.stream().filter(column -> column < proposed.size()).toList();
    if (!columns.isEmpty()) {
      doubts.add(new Doubt(doubt.code, columns, doubt.message));
      doubted.addAll(columns);
    }
  }

  /** Doubts each unread column that could change who gets what. */
  public void reviewUnread(IntPredicate isExempt) {
    for (int column = 0; column < proposed.size(); column++) {
      if (!proposed.get(column).isEmpty() || doubted.contains(column) || isExempt.test(column)) {
        continue;
      }
      ColumnProfile profile = profile(column);
      if (profile.values().isEmpty() || repeatsReadColumn(column)) {
        continue;
      }
      String guess = vocabulary.proposeMeaning(profile, proposedMeanings());
      if (mayMatter(column) || !guess.isEmpty()) {
        propose(column, guess);
        String values =
            ValueReview.examples(
                new ValueReview(profile, ColumnAnswer.IGNORED, vocabulary).values().values());
        addDoubt(
            new Doubt(
                Code.UNKNOWN_COLUMN,
                List.of(column),
                "The values in %s may change what is imported: %s."
                    .formatted(profile.describe(), values)));
      }
    }
  }

  private boolean mayMatter(int column) {
    return profile(column).mayMatter() || vocabulary.warnsOfAllRows(profile(column));
  }

  /** Equal small numbers or flags can be a coincidence, unless the heading says the same. */
  private boolean repeatsReadColumn(int column) {
    ColumnProfile profile = profile(column);
    if (detected.get(column).isEmpty()
        && (profile.shape() == ValueShape.SMALL_NUMBER || profile.anyMatch(CellWords::isYesOrNo))) {
      return false;
    }
    for (int other = 0; other < detected.size(); other++) {
      int source = other;
      if (!proposed.get(source).isEmpty()
          && lines.stream().allMatch(row -> row.cell(column).equalsIgnoreCase(row.cell(source)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Settles doubts with the caller's answers, or else with remembered ones, and then reviews the
   * values of the yes-or-no columns.
   *
   * @param given empty if the caller sent none
   */
  public void applyAnswers(List<ColumnAnswer> given, AnswerMemory memory) {
    isAnswered = !given.isEmpty();
    earlierAnswers = recall(memory);
    SortedSet<Integer> settledColumns = new TreeSet<>();
    Set<String> takenMeanings = meaningsTakenByMemory();
    for (int column = 0; column < proposed.size(); column++) {
      ColumnAnswer earlier = recall(column);
      ColumnAnswer answer =
          !isAnswered ? earlier : column < given.size() ? given.get(column) : ColumnAnswer.IGNORED;
      if (answer == null) {
        boolean isTaken =
            detected.get(column).isEmpty() && takenMeanings.contains(proposed.get(column));
        answer = isTaken ? ColumnAnswer.IGNORED : ColumnAnswer.of(proposed.get(column));
      } else {
        settledColumns.add(column);
        usesMemory |= !isAnswered;
      }
      answers.add(
          earlier != null && earlier.meaning().equals(answer.meaning())
              ? answer.withDefaults(earlier.values())
              : answer);
    }
    doubts.removeIf(doubt -> settledColumns.containsAll(doubt.about));
    for (int column = 0; column < answers.size(); column++) {
      reviewValues(column);
    }
  }

  /** Proposals did not know of these, and must not give them to a second column. */
  private Set<String> meaningsTakenByMemory() {
    Set<String> meanings = new HashSet<>();
    for (int column = 0; column < proposed.size(); column++) {
      ColumnAnswer earlier = recall(column);
      if (earlier != null && !earlier.meaning().equals(proposed.get(column))) {
        meanings.add(earlier.meaning());
      }
    }
    meanings.remove(ColumnVocabulary.STATUS);
    return meanings;
  }

  private ColumnMemory recall(AnswerMemory memory) {
    return new ColumnMemory(
        ListLayout.of(vocabulary.name(), headings, detected.size()), memory, vocabulary);
  }

  private @Nullable ColumnAnswer recall(int column) {
    return earlierAnswers.has(column)
        ? earlierAnswers.recall(profile(column), proposed.get(column))
        : null;
  }

  private void reviewValues(int column) {
    ColumnAnswer answer = answers.get(column);
    if (!doubted.contains(column) && !vocabulary.canHaveYesOrNo(answer.meaning())) {
      return;
    }
    ValueReview review = new ValueReview(profile(column), answer, vocabulary);
    if (doubted.contains(column) || review.hasYesOrNo()) {
      reviews.put(column, review);
    }
    if (!review.openValues().isEmpty()) {
      long no =
          review.values().values().stream()
              .filter(value -> Boolean.FALSE.equals(value.yes()))
              .mapToInt(ColumnValue::rows)
              .sum();
      doubts.add(
          new Doubt(
              Code.STATUS,
              List.of(column),
              "It is not clear whether these values in %s mean yes or no: %s.%s"
                  .formatted(
                      profile(column).describe(),
                      ValueReview.examples(review.openValues()),
                      answer.meaning().equals(ColumnVocabulary.STATUS) && no > 0
                          ? " As proposed, %d %s would be left out."
                              .formatted(no, no == 1 ? "row" : "rows")
                          : "")));
    }
  }

  /** The doubts that no answer has settled. */
  public List<Doubt> doubts() {
    return Collections.unmodifiableList(doubts);
  }

  /** The values of a column that a person must decide. */
  public List<ColumnValue> openValues(int column) {
    ValueReview review = reviews.get(column);
    return review == null ? List.of() : review.openValues();
  }

  /** The given and remembered answers, and the proposed meanings of the other columns. */
  public List<ColumnAnswer> answers() {
    return Collections.unmodifiableList(answers);
  }

  /** Like {@link #answers}, with a proposal for every open value. */
  private List<ColumnAnswer> proposal() {
    List<ColumnAnswer> result = new ArrayList<>(answers);
    reviews.forEach((column, review) -> result.set(column, review.proposal()));
    return result;
  }

  /** Adds the meanings and values of the columns to a list's first rows. */
  public ListSample describe(ListSample sample) {
    return new ListSample(
        ColumnAnswer.meaningsOf(answers),
        sample.lines(),
        reviews.values().stream().map(ValueReview::values).toList(),
        usesMemory ? true : null);
  }

  /**
   * The question that settles all doubts.
   *
   * @param meanings those that a column can be given; empty for ignoring it
   */
  public SeatListImportQuestion question(ListSample sample, Collection<String> meanings) {
    return new SeatListImportQuestion(
        doubts.isEmpty() ? Code.COLUMNS : doubts.getFirst().code,
        OPTION,
        ColumnAnswer.join(proposal()),
        doubts.stream()
            .flatMap(doubt -> doubt.about.stream())
            .distinct()
            .sorted()
            .map(column -> column + 1)
            .toList(),
        meanings.stream().map(meaning -> new Choice(meaning, "")).toList(),
        describe(sample));
  }

  /** The doubts in words, and how to answer them. */
  public String message() {
    return Stream.concat(
            doubts.stream().limit(MAX_MESSAGES).map(Doubt::message),
            Stream.of(
                "Specify what the columns contain, as in "
                    + OPTION
                    + "="
                    + ColumnAnswer.join(proposal())
                    + "."))
        .collect(Collectors.joining(" "));
  }

  /**
   * The caller's answers, to be stored once the list is imported. A column that nobody had to look
   * at is left out, because it may matter in the next list.
   *
   * @param wasAsked false for a program that names only the columns it needs. If it passes over a
   *     proposal, nothing is remembered
   */
  public List<RememberedAnswers> toRemember(boolean wasAsked) {
    List<ColumnMemory.Answered> entries = new ArrayList<>();
    for (int column = 0; isAnswered && column < answers.size(); column++) {
      ValueReview review = reviews.get(column);
      ColumnAnswer answer = review == null ? answers.get(column) : review.ownAnswer();
      ColumnAnswer earlier = recall(column);
      boolean wasSeen =
          doubted.contains(column)
              && (mayMatter(column) || !(proposed.get(column) + detected.get(column)).isEmpty());
      boolean isOwn =
          wasSeen
              || !answer.equals(ColumnAnswer.of(detected.get(column)))
              || (earlier != null && earlier.meaning().equals(answer.meaning()));
      if (!wasAsked && answer.meaning().isEmpty() && !proposed.get(column).isEmpty()) {
        return List.of();
      }
      if (isOwn) {
        entries.add(new ColumnMemory.Answered(profile(column), answer, proposed.get(column)));
      }
    }
    return isAnswered ? earlierAnswers.toStore(entries) : List.of();
  }
}
