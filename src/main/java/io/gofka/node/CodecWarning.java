package io.gofka.node;

import io.gofka.protocol.record.compression.Codec;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says at the start of a broker which codecs it can't serve. Their native libraries are unpacked
 * into the temporary folder, and are loaded this early only if that folder is unfit.
 */
public final class CodecWarning {
  private CodecWarning() {}

  public static Optional<String> find() {
    String folder = System.getProperty("java.io.tmpdir");
    if (takesPrograms(folder)) {
      return Optional.empty();
    }
    List<String> failures = new ArrayList<>();
    for (Codec codec : Codec.values()) {
      if (codec.missingLibrary().isEmpty()) {
        codec.nativeFailure().ifPresent(why -> failures.add(codec.configName() + " (" + why + ")"));
      }
    }
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "This broker refuses records that are compressed with %s. A native library needs a temporary folder that is writable and not mounted with noexec, which %s isn't. Name another folder with KAFKA_OPTS=-Djava.io.tmpdir=FOLDER."
                .formatted(String.join(" or ", failures), folder));
  }

  /** Below a mount with noexec, no file is executable, whatever its permissions are. */
  private static boolean takesPrograms(String folder) {
    File probe = new File(folder, "gofka-probe-" + ProcessHandle.current().pid());
    try {
      if (!probe.createNewFile()) {
        return false;
      }
    } catch (IOException unwritable) {
      return false;
    }
    boolean executable = probe.setExecutable(true) && probe.canExecute();
    return probe.delete() && executable;
  }
}
