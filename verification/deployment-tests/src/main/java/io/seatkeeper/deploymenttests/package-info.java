/** Tests of what operators get to deploy: units, image, chart and job. */
@NullMarked
package io.seatkeeper.deploymenttests;

import org.jspecify.annotations.NullMarked;
