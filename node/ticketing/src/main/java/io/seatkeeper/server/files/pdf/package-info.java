/**
 * Writes the PDFs of tickets and receipts with PDFBox, reusing fonts and logos between documents.
 */
@NullMarked
package io.seatkeeper.server.files.pdf;

import org.jspecify.annotations.NullMarked;
