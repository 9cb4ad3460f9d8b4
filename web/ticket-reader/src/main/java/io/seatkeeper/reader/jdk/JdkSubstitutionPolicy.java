package io.seatkeeper.reader.jdk;

import org.teavm.extension.spi.substitution.SimpleSubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/** Registers this package's substitutes with TeaVM, which loads it as a service. */
public final class JdkSubstitutionPolicy extends SimpleSubstitutionPolicy {
  @Override
  public void contribute(SubstitutionSink sink) {
    substitute(sink, java.security.Security.class);
    substitute(sink, javax.security.auth.Destroyable.class);
  }

  private void substitute(SubstitutionSink sink, Class<?> missing) {
    sink.selectClasses(named(missing.getName()))
        .replacePackage(missing.getPackageName(), getClass().getPackageName());
  }
}
