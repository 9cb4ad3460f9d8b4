/** Tests of the deployment artefacts: units, image, chart and job. */
@NullMarked
package io.seatkeeper.deploymenttests;

import org.jspecify.annotations.NullMarked;
