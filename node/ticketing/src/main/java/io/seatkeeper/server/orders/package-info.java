/** Opens and finds orders, decides who may see them, and maps them to the API's form. */
@NullMarked
package io.seatkeeper.server.orders;

import org.jspecify.annotations.NullMarked;
