package io.seatkeeper.server.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that is only used as a response body. Its schema is derived from the record and
 * the {@link ApiDoc} annotations of its components.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ResponseSchema {
  /** The description; empty for none. */
  String value() default "";

  /** The name of its schema, where it is not the record's own. */
  String schemaName() default "";

  /** Whether null fields are written; responses omit them by default. */
  boolean writesNulls() default false;
}
