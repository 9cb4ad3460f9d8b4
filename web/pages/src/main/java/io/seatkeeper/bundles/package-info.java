/** Makes few files of the pages' many modules. */
@NullMarked
package io.seatkeeper.bundles;

import org.jspecify.annotations.NullMarked;
