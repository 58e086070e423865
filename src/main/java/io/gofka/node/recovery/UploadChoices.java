package io.gofka.node.recovery;

import io.gofka.metadata.recovery.RecoveryException;
import java.util.Optional;
import java.util.Set;

/**
 * The operator's answers to the questions of a {@link RecoverySearch}.
 *
 * @param historyId the history whose uploads count
 * @param trusted the folders whose unproven uploads are taken
 * @param distrusted the folders whose unproven uploads are left out
 */
public record UploadChoices(
    Optional<String> historyId, Set<String> trusted, Set<String> distrusted) {
  public static final UploadChoices NONE = new UploadChoices(Optional.empty(), Set.of(), Set.of());

  public UploadChoices {
    trusted = Set.copyOf(trusted);
    distrusted = Set.copyOf(distrusted);
    for (String folder : trusted) {
      if (distrusted.contains(folder)) {
        throw new RecoveryException(
            "Both --trust and --distrust name '%s'. Give each folder once.".formatted(folder));
      }
    }
  }

  boolean decides(String folder) {
    return trusted.contains(folder) || distrusted.contains(folder);
  }
}
