package io.seatkeeper.server.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The limits of a request's field: a number's value, a string's length, or a list's size. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface FieldLimits {
  int MAX_CHARACTERS = 4096;

  int MAX_ITEMS = 10_000;

  /** The minimum value, length or size. */
  long min() default 0;

  /** The maximum value, length or size. */
  long max() default Long.MAX_VALUE;

  /** Whether an oversized list passes validation, to be rejected later with a specific error. */
  boolean deferMax() default false;

  /** The greatest length of a string in the list. */
  int maxItemLength() default MAX_CHARACTERS;

  /** The only strings allowed, in the field or in its list; empty for any. */
  String[] allowed() default {};

  /** Whether the string must be the code of a supported language. */
  boolean language() default false;
}
