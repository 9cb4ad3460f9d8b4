/** Tests of what operators watch a cluster with: alert rules, their runbooks, dashboards. */
@NullMarked
package io.seatkeeper.systemtests.monitoring;

import org.jspecify.annotations.NullMarked;
