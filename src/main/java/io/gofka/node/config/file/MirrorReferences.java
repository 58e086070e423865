package io.gofka.node.config.file;

import io.gofka.node.config.LoginKeys;
import io.gofka.node.config.Setting;
import java.util.Collection;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves the reference in a mirror's password. Whoever may create a mirror chooses the server
 * that gets the value. So only providers with a limit answer, and never with a secret of this node,
 * for which the limit may have been set. Blocks; for any thread. No message has a value.
 */
public final class MirrorReferences implements UnaryOperator<String> {
  private final References references;
  private final Collection<Setting> settings;

  /**
   * @param references that have expanded the settings
   */
  public MirrorReferences(References references, Collection<Setting> settings) {
    this.references = references;
    this.settings = settings;
  }

  /**
   * @throws IllegalArgumentException with the reason why there is no value
   */
  @Override
  public String apply(String reference) {
    String value = references.valueWithinLimit(reference);
    // Keys, stores and configuration files have several lines, or bytes that are no text.
    if (value.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(reference + " must give one line of text");
    }
    if (secrets().anyMatch(secret -> hasWord(secret, value) || hasWord(value, secret))) {
      throw new IllegalArgumentException(
          reference + " is a secret of this node, too; give the mirror a password of its own");
    }
    return value;
  }

  private Stream<String> secrets() {
    return Stream.concat(
        references.given().stream(),
        settings.stream()
            .filter(
                setting ->
                    LoginKeys.isUser(setting.key())
                        || setting.key().matches(".*(password|secret|token|\\.key|jaas\\.config)"))
            .map(Setting::value));
  }

  /** As in a list, an assignment or a JAAS line. */
  private static boolean hasWord(String text, String word) {
    return !word.isBlank()
        && Pattern.compile("(^|[=:,\"'\\s])" + Pattern.quote(word.strip()) + "($|[,;\"'\\s])")
            .matcher(text)
            .find();
  }
}
