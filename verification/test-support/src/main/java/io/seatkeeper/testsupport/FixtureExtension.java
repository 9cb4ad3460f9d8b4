package io.seatkeeper.testsupport;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;

/** Implements {@link Started}. JUnit closes stored values in reverse order. */
final class FixtureExtension implements BeforeAllCallback, BeforeEachCallback {
  /** Compared by name, because most modules lack Playwright. */
  private static final String BROWSER = "com.microsoft.playwright.Browser";

  @Override
  public void beforeAll(ExtensionContext context) throws IllegalAccessException {
    inject(context, context.getRequiredTestClass(), null);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IllegalAccessException {
    for (Object instance : context.getRequiredTestInstances().getAllInstances()) {
      inject(context, instance.getClass(), instance);
    }
  }

  private static void inject(ExtensionContext context, Class<?> type, @Nullable Object instance)
      throws IllegalAccessException {
    for (Field field : type.getDeclaredFields()) {
      Started annotation = field.getAnnotation(Started.class);
      if (annotation != null && Modifier.isStatic(field.getModifiers()) == (instance == null)) {
        Object fixture = start(context, field.getType(), annotation.value());
        context.getStore(ExtensionContext.Namespace.create(Started.class)).put(field, fixture);
        field.setAccessible(true);
        field.set(instance, fixture instanceof Chromium chromium ? chromium.launch() : fixture);
      }
    }
  }

  private static Object start(ExtensionContext context, Class<?> type, String factory) {
    if (type.getName().equals(BROWSER)) {
      return new Chromium();
    }
    for (Method method : type.getDeclaredMethods()) {
      if (method.getName().equals(factory)
          && Stream.of(method.getParameters())
              .allMatch(p -> p.isAnnotationPresent(TempDir.class))) {
        return Objects.requireNonNull(context.getExecutableInvoker().invoke(method));
      }
    }
    throw new IllegalArgumentException(type.getName() + " has no factory method " + factory);
  }
}
