/**
 * The storage promise: {@link io.seatkeeper.systemtests.releases.ReleaseWriter} saves what a
 * release writes and responds, and {@code SavedReleaseTest} opens it with the current build.
 */
@NullMarked
package io.seatkeeper.systemtests.releases;

import org.jspecify.annotations.NullMarked;
