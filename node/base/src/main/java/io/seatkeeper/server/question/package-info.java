/**
 * Questions about an ambiguous spreadsheet. The importer asks them, and error responses carry them.
 */
@NullMarked
package io.seatkeeper.server.question;

import org.jspecify.annotations.NullMarked;
