package io.gofka.system.matrix;

import java.util.Optional;

/** The releases of Apache Kafka in the matrix. Those before 3.0 run with ZooKeeper. */
enum Release {
  KAFKA_2_1("2.1", "2.1.1", "kafka.security.auth.SimpleAclAuthorizer"),
  KAFKA_2_8("2.8", "2.8.2", "kafka.security.authorizer.AclAuthorizer"),
  KAFKA_3_9("3.9", "3.9.1", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
  KAFKA_4_4("4.4", "", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");

  /** The name in the files of steps. */
  final String word;

  final String authorizer;
  private final String version;

  Release(String word, String version, String authorizer) {
    this.word = word;
    this.version = version;
    this.authorizer = authorizer;
  }

  /** Empty for the release on the tests' class path. */
  Optional<String> olderVersion() {
    return Optional.of(version).filter(it -> !it.isEmpty());
  }

  boolean hasZooKeeper() {
    return word.startsWith("2.");
  }
}
