package io.seatkeeper.server.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The OpenAPI description of a field or of a request body. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface ApiDoc {
  /** The description; empty for none. */
  String value() default "";

  /** The description of each string in a list. */
  String itemDescription() default "";

  /** The format of a response's string, such as {@code date-time}; empty for none. */
  String format() default "";

  /** Whether the schema omits an enum's values, so that generated clients accept future ones. */
  boolean openEnum() default false;

  /** The name of a body's schema, where it is not the record's own. */
  String schemaName() default "";
}
