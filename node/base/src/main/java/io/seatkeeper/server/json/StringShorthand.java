package io.seatkeeper.server.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a record that can also be given as a plain string. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StringShorthand {
  /** The longest string that may stand for the record, in UTF-16 units. */
  int max();

  /** The OpenAPI description of the string. */
  String description();
}
