/** How long buyers' personal data is kept. */
@NullMarked
package io.seatkeeper.server.personaldata.retention.policy;

import org.jspecify.annotations.NullMarked;
