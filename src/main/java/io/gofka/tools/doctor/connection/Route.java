package io.gofka.tools.doctor.connection;

import io.gofka.common.HostPort;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.tools.doctor.Finding;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * How far a client gets at one address.
 *
 * @param findings one for each step; only the last can be a failure
 * @param isLoopback whether the address has led to this machine
 * @param node present if all steps have passed
 */
record Route(HostPort address, List<Finding> findings, boolean isLoopback, Optional<Node> node) {
  /**
   * What the broker at the address says.
   *
   * @param isExpected false if the broker says that it isn't the broker that was asked for
   */
  record Node(MetadataResponse metadata, boolean isExpected, boolean isGofka) {
    String clusterId() {
      return Objects.requireNonNullElse(metadata.clusterId(), "");
    }
  }

  Finding last() {
    return findings.get(findings.size() - 1);
  }
}
