package io.gofka.client.admin;

import io.gofka.client.Setting;
import java.util.List;
import java.util.Optional;

/**
 * A setting, and what can be done with it.
 *
 * @param readOnly whether it can only be changed in the broker's file, with a restart
 * @param secret whether brokers never tell its value
 * @param synonyms all values that could apply, in order of precedence (KIP-226); empty unless they
 *     were asked for
 */
public record DescribedSetting(
    Setting setting, boolean readOnly, boolean secret, List<Synonym> synonyms) {

  /**
   * @param name of the setting at this source, such as {@code log.retention.ms}
   * @param value empty when there is none, and for secrets
   */
  public record Synonym(String name, Optional<String> value, Setting.Source source) {}
}
