package io.seatkeeper.server.json;

import io.avaje.json.JsonAdapter;
import io.avaje.json.JsonDataException;
import io.avaje.json.JsonReader;
import io.avaje.json.JsonWriter;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.outcome.OrderState;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The words for the constants of an {@link ApiEnum} in JSON: {@code ON_SALE} is {@code on-sale}.
 * Renaming such a constant therefore changes the API or the stored format.
 */
public final class ApiNames {
  /** The engine cannot use {@link ApiEnum}, because it does not depend on this module. */
  private static final Set<Class<?>> ENGINE_ENUMS =
      Set.of(OrderState.class, SaleState.class, TierStatus.class, Movement.Kind.class);

  private ApiNames() {}

  static boolean appliesTo(Class<?> type) {
    return type.isAnnotationPresent(ApiEnum.class) || ENGINE_ENUMS.contains(type);
  }

  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The words for all constants of an enum, in the order of their declaration. */
  static List<String> allOf(Class<?> type) {
    return Stream.of(type.getEnumConstants()).map(constant -> of((Enum<?>) constant)).toList();
  }

  /** Returns null for any other type, so that the next factory is asked. */
  static @Nullable JsonAdapter<?> adapterFor(Type type) {
    return type instanceof Class<?> plain && appliesTo(plain)
        ? new Adapter(List.of(plain.getEnumConstants()), allOf(plain)).nullSafe()
        : null;
  }

  private record Adapter(List<?> constants, List<String> names) implements JsonAdapter<Object> {
    @Override
    public void toJson(JsonWriter writer, Object constant) {
      writer.value(names.get(constants.indexOf(constant)));
    }

    @Override
    public Object fromJson(JsonReader reader) {
      String name = reader.readString();
      if (!names.contains(name)) {
        throw new JsonDataException("expected one of " + names + ", but found " + name);
      }
      return constants.get(names.indexOf(name));
    }
  }
}
