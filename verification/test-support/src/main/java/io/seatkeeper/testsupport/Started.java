package io.seatkeeper.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a field's fixture before the set-up methods, and closes it after the tear-down methods:
 * once for a static field, otherwise for each test. A {@code Browser} comes from {@link Chromium}.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(FixtureExtension.class)
public @interface Started {
  /** The static factory method in the field's type. It may take only a {@code @TempDir}. */
  String value() default "start";
}
