package io.seatkeeper.server.events.runs;

import io.seatkeeper.server.json.ApiNames;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The settings that the dates of a run can take from each other. */
enum RunSetting {
  PRICES,
  TAXES,
  PAYMENT_METHODS,
  CHECKOUT,
  NAME,
  SUBTITLE,
  DESCRIPTION,
  POSTER,
  VENUE,
  TIMES,
  ORGANISER,
  AGE_LIMIT,
  ACCESS,
  LISTING;

  static RunSetting parse(String apiName) {
    return valueOf(apiName.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  static List<String> apiNames(Set<RunSetting> settings) {
    return settings.stream().map(ApiNames::of).toList();
  }
}
