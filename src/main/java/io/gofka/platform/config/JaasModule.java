package io.gofka.platform.config;

import io.gofka.common.kerberos.KerberosOptions;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One login module of a JAAS text. Its class is never loaded.
 *
 * @param options in the order of the text
 */
public record JaasModule(String className, Map<String, String> options) {
  public JaasModule {
    options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
  }

  /** The class without its package. */
  public String name() {
    return className.substring(className.lastIndexOf('.') + 1);
  }

  boolean isKrb5() {
    return className.equals(KerberosOptions.MODULE);
  }

  /** As a value of {@code sasl.jaas.config}, with the passwords. */
  public String text() {
    StringBuilder text = new StringBuilder(quoted(className)).append(" required");
    options.forEach(
        (name, value) -> text.append(' ').append(quoted(name)).append('=').append(quoted(value)));
    return text.append(';').toString();
  }

  private static String quoted(String text) {
    return '"'
        + text.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r")
        + '"';
  }

  @Override
  public String toString() {
    return className + options.keySet();
  }
}
