package io.gofka.bench;

import io.gofka.system.process.Broker;
import java.util.regex.Pattern;

/** Where a node serves HTTP. The node chooses a free port, and names it in its log. */
final class HttpAddress {
  private static final Pattern ADDRESS = Pattern.compile("http://[\\w.]+:\\d+");

  private HttpAddress() {}

  static String of(Broker node) {
    return ADDRESS
        .matcher(node.log())
        .results()
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no HTTP address in the log: " + node.log()))
        .group();
  }
}
