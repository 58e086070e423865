package io.gofka.bench;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.ForkedProcess;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limit of TLS: {@code openssl speed} with AES-128-GCM, in records of TLS's largest size. */
final class BareCipher {
  /** The cipher suite of TLS 1.3 that has the measured cipher. */
  static final String SUITE = "TLS_AES_128_GCM_SHA256";

  private static final String COMMAND =
      "openssl speed -mr -seconds 1 -bytes 16384 -decrypt -evp aes-128-gcm";
  private static final Pattern BYTES_PER_SECOND = Pattern.compile("(?m)^\\+F:.*:([\\d.]+)$");

  private BareCipher() {}

  static double cpuSecondsPerGb() {
    ForkedProcess.Result result = ForkedProcess.run(List.of(COMMAND.split(" ")), LIMIT);
    Matcher rate = BYTES_PER_SECOND.matcher(result.out());
    if (!rate.find()) {
      throw new IllegalStateException(COMMAND + " gave no rate: " + result.all());
    }
    return 1e9 / Double.parseDouble(rate.group(1));
  }
}
