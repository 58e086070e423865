package io.gofka.node.config;

import io.gofka.platform.config.ConfigKey;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A mistake in the configuration.
 *
 * @param where file and line, or environment variable
 * @param key name of the setting; empty when the mistake concerns the whole file
 * @param value as it was written; empty when it must not be shown
 * @param problem the mistake in one line, without the place
 * @param otherKeys the settings that it conflicts with
 */
public record Mistake(
    Origin where, String key, String value, String problem, List<String> otherKeys) {
  /** Longer values are cut. */
  private static final int MAX_SHOWN = 200;

  private static final Pattern UNSEEN = Pattern.compile("[\\p{Z}\\p{Cf}\\p{Cc}&&[^ ]]");

  /** Also matches misspelt names, whose values are secrets all the same. */
  private static final Pattern SECRET =
      Pattern.compile(
          "(?is).*(secre?t(?!_required)|password|jaas|login\\.user|(registry|connect)\\.(url|token)).*");

  public Mistake(Origin where, String key, String value, String problem) {
    this(where, key, value, problem, List.of());
  }

  public static Mistake inFile(Origin where, String problem) {
    return new Mistake(where, "", "", problem);
  }

  public static Mistake badValue(Setting setting, String allowed) {
    return badValue(setting, setting.value(), allowed);
  }

  /**
   * @param shown the part of the value that is wrong
   */
  public static Mistake badValue(Setting setting, String shown, String allowed) {
    if (isSecret(setting)) {
      return refused(setting, "", "it must be " + allowed);
    }
    String start = oneLine(setting.name()) + " is \"" + oneLine(shown) + "\"";
    return new Mistake(setting.where(), setting.key(), shown, start + ", but must be " + allowed);
  }

  /** The value is valid, but not for this node or this release. */
  static Mistake unsupported(Setting setting, String reason) {
    String start = oneLine(setting.name()) + " is \"" + oneLine(setting.value());
    return new Mistake(
        setting.where(),
        setting.key(),
        setting.value(),
        start + "\", which is not accepted: " + reason);
  }

  /** The setting itself is refused, whatever its value. */
  public static Mistake refused(Setting setting, String value, String reason) {
    // Without a space after the colon, the value is part of the name.
    String name = isSecret(setting) ? setting.name().split("[:= ]", 2)[0] : setting.name();
    return new Mistake(
        setting.where(),
        setting.key(),
        isSecret(setting) ? "" : value,
        oneLine(name) + " is not accepted: " + reason);
  }

  /** The setting has no use without another setting, which is missing. */
  static Mistake needs(Setting setting, ConfigKey<?> missing) {
    return refused(setting, "", "it needs " + missing.name()).against(missing.name());
  }

  /** This mistake as a conflict, which is not reported while one of these settings is invalid. */
  Mistake against(String... keys) {
    return new Mistake(where, key, value, problem, List.of(keys));
  }

  public String message() {
    return where + ": " + problem;
  }

  private static boolean isSecret(Setting setting) {
    return isSecret(setting.key());
  }

  /** Whether the value of a setting with this name must not be shown. */
  public static boolean isSecret(String name) {
    return SECRET.matcher(name).matches()
        || SettingCheck.kafkaKey(name).filter(ConfigKey::sensitive).isPresent();
  }

  /** Invisible characters are shown by their codes, because one of them may be the mistake. */
  private static String oneLine(String text) {
    String line =
        UNSEEN
            .matcher(text.replaceAll("\\p{Cntrl}", " "))
            .replaceAll(
                unseen -> String.format(Locale.ROOT, "<U+%04X>", unseen.group().codePointAt(0)));
    return line.length() > MAX_SHOWN ? line.substring(0, MAX_SHOWN) + "…" : line;
  }
}
