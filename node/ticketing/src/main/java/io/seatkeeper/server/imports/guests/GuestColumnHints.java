package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.BARCODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COMPANIONS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ORDER;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW_DATE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.TYPE;

import io.seatkeeper.server.imports.columns.ColumnDetector;
import io.seatkeeper.server.imports.columns.ColumnHints;
import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.imports.columns.RowStatus;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.columns.ColumnVocabulary;
import io.seatkeeper.server.sheets.columns.ValueShape;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Proposes meanings for the unread columns of a guest list, with the help of its event. */
final class GuestColumnHints implements ColumnHints {
  private static final int MAX_UNREPEATED_SHOWS = 4;
  private static final Pattern COUNTED = Pattern.compile("\\d+ ?[x×] .*");
  private static final Pattern SUBMITTED = Pattern.compile("timestamp|submit|horodat|zeitstempel");
  private static final Pattern SHOWS =
      Pattern.compile(
          "repres|spectacle|perform|vorstell|auffuhr|funcion|replica|heure|uhr|hora|ora$");

  private final TicketTypeMatcher types;
  private final QuantityHints quantities;
  private final VenueLabelParts labels;
  private final PlaceColumnHints places;
  private final boolean keepsBarcodes;

  GuestColumnHints(EventMetadata event, boolean keepsBarcodes) {
    this.types = new TicketTypeMatcher(PromoCodeStore.pricesOf(event).ticketTypes());
    this.quantities = new QuantityHints(types);
    this.labels = new VenueLabelParts(event.venue());
    this.places = new PlaceColumnHints(event, labels);
    this.keepsBarcodes = keepsBarcodes;
  }

  @Override
  public @Nullable ImportColumnKind propose(ColumnProfile column, Set<ImportColumnKind> kinds) {
    if (keepsBarcodes
        && !kinds.contains(BARCODE)
        && column.shape() == ValueShape.IDENTIFIER
        && column.isUnique()) {
      return BARCODE;
    }
    if (column.shape() == ValueShape.SMALL_NUMBER) {
      return quantities.propose(column, kinds);
    }
    if (!column.mayMatter()) {
      return null;
    }
    if (!kinds.contains(TYPE) && column.allMatch(text -> types.exact(text) != null)) {
      return TYPE;
    }
    if (!kinds.contains(COMPANIONS)
        && column.headingHas(QuantityHints.BRINGS)
        && column.allMatch(CellWords::isYesOrNo)) {
      return COMPANIONS;
    }
    if (column.headingHas(ColumnDetector.NOT_THE_EVENT)
        || column.headingHas(SUBMITTED)
        || (column.values().size() > MAX_UNREPEATED_SHOWS && !column.hasCategories())
        || column.anyMatch(CellWords::isYesOrNo)) {
      return null;
    }
    boolean isNamed = column.headingHas(SHOWS) || column.headingHas(ColumnDetector.WHEN);
    if (column.shape() == ValueShape.DATE) {
      return isNamed
              || (column.hasCategories()
                  && column.emptyRows() == 0
                  && column.allMatch(text -> text.chars().filter(Character::isDigit).count() > 2))
          ? SHOW_DATE
          : null;
    }
    return isNamed ? SHOW : null;
  }

  @Override
  public void reviewPlaces(ColumnReview review) {
    places.review(review);
  }

  @Override
  public int scoreAsEssential(ColumnProfile column) {
    boolean hasLettersOnly = column.allMatch(text -> text.chars().noneMatch(Character::isDigit));
    boolean isOther = column.shape() == ValueShape.CONTACT || places.namesPlaces(column);
    return (hasLettersOnly && !isOther ? LIKELY : 0)
        + (column.shape() == ValueShape.NAME ? 2 : 0)
        + (column.hasCategories() ? 0 : 1);
  }

  @Override
  public void reviewRead(ColumnReview review) {
    quantities.reviewRead(review);
    List<String> meanings = review.proposedMeanings();
    for (int i = 0; i < meanings.size(); i++) {
      boolean isOrder = meanings.get(i).equals(ORDER.parameterName());
      if (isOrder || meanings.get(i).equals(TYPE.parameterName())) {
        reviewValues(review, review.profile(i), isOrder);
      }
    }
  }

  /** Under a heading such as Booking or Type, there may be statuses, performances or parking. */
  private void reviewValues(ColumnReview review, ColumnProfile column, boolean isOrder) {
    boolean hasWarning = column.anyMatch(RowStatus::isWarning);
    boolean isDoubtful =
        isOrder
            ? column.allMatch(text -> text.chars().noneMatch(Character::isDigit))
                && (hasWarning || column.mayMatter())
            : column.anyMatch(text -> types.exact(text) == null)
                && (hasWarning
                    || !column.isConstant()
                    || column.anyMatch(COUNTED.asMatchPredicate()));
    if (isDoubtful) {
      if (hasWarning || column.allMatch(CellWords::isYesOrNo)) {
        review.propose(column.column(), ColumnVocabulary.STATUS);
      }
      review.addDoubt(
          new ColumnReview.Doubt(
              Code.UNKNOWN_COLUMN,
              List.of(column.column()),
              "Not all values in %s are %s."
                  .formatted(
                      column.describe(),
                      isOrder ? "order numbers" : "ticket types of this event")));
    }
  }

  @Override
  public boolean isLabel(ImportColumnKind kind, String word) {
    return switch (kind) {
      case SECTION, ROW, SEAT -> labels.has(kind, word);
      case TYPE -> types.exact(word) != null;
      default -> false;
    };
  }
}
