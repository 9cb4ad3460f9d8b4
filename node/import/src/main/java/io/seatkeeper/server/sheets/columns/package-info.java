/**
 * Finds the columns and values of a list that need a person's answer. Lists of seats, guests and
 * codes share this logic, and differ only in their {@link
 * io.seatkeeper.server.sheets.columns.ColumnVocabulary}.
 */
@NullMarked
package io.seatkeeper.server.sheets.columns;

import org.jspecify.annotations.NullMarked;
