/** How long buyers' personal data is kept. */
@NullMarked
package io.seatkeeper.server.personaldata.retentionpolicy;

import org.jspecify.annotations.NullMarked;
