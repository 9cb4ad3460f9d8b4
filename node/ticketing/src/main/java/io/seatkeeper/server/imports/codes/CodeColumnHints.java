package io.seatkeeper.server.imports.codes;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.CODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FROM;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.MEMBER;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.UNTIL;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USED;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.USES;

import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.imports.columns.ColumnHints;
import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.columns.ValueShape;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Proposes meanings for the unread columns of a list of codes. */
final class CodeColumnHints implements ColumnHints {
  private static final Pattern STARTS =
      Pattern.compile("start|begin|from|debut|desde|inici|iniz|ab$|von$");
  private static final Pattern ENDS =
      Pattern.compile(
          "exp|end|till|until|thr|valid|bis$|ablauf|gultig|fin$|fine$|jusqu|echeance|hasta|caduc|venc|scad");
  private static final Pattern SPENT =
      Pattern.compile("used$|redeemed|eingelost|benutzt|utilise$|canjeado");
  private static final Pattern HOW_OFTEN = Pattern.compile("times|quantit|qty|anzahl|count$");

  @Override
  public @Nullable ImportColumnKind propose(ColumnProfile column, Set<ImportColumnKind> kinds) {
    if (!kinds.contains(USED) && column.headingHas(SPENT) && column.emptyRows() > 0) {
      return USED;
    }
    if (column.shape() == ValueShape.DATE) {
      ImportColumnKind kind =
          column.headingHas(STARTS) ? FROM : column.headingHas(ENDS) ? UNTIL : null;
      return kind == null || kinds.contains(kind) ? null : kind;
    }
    return column.shape() == ValueShape.SMALL_NUMBER
            && column.mayMatter()
            && !kinds.contains(USES)
            && column.headingHas(HOW_OFTEN)
        ? USES
        : null;
  }

  @Override
  public int scoreAsEssential(ColumnProfile column) {
    return (isCodeLike(column) ? LIKELY : 0)
        + (column.shape() == ValueShape.IDENTIFIER ? 2 : 0)
        + (column.isUnique() ? 1 : 0);
  }

  private static boolean isCodeLike(ColumnProfile column) {
    return column.isUnique()
        && !List.of(ValueShape.DATE, ValueShape.CONTACT).contains(column.shape())
        && column.allMatch(text -> text.length() >= CommonRequests.MIN_CODE && !text.contains(" "));
  }

  /** A column called ID may only number the rows, beside codes under an unknown heading. */
  @Override
  public void reviewRead(ColumnReview review) {
    List<String> meanings = review.proposedMeanings();
    int member = meanings.indexOf(MEMBER.parameterName());
    if (member < 0
        || ImportColumnKind.headerRank(review.profile(member).heading())
            <= ImportColumnKind.PLAIN) {
      return;
    }
    for (int column = 0; column < meanings.size(); column++) {
      ColumnProfile other = review.profile(column);
      if (meanings.get(column).isEmpty()
          && isCodeLike(other)
          && (other.shape() == ValueShape.IDENTIFIER
              || other.allMatch(text -> text.chars().noneMatch(Character::isLowerCase)))) {
        review.propose(member, "");
        review.propose(column, CODE.parameterName());
        review.addDoubt(
            new ColumnReview.Doubt(
                Code.TWO_COLUMNS,
                List.of(member, column),
                "Both %s and %s could be code."
                    .formatted(review.profile(member).describe(), other.describe())));
        return;
      }
    }
  }
}
