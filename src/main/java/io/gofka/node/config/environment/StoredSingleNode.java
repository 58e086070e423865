package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.KafkaQuorum;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.Setting;
import io.gofka.node.directory.FileVolumes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a single node that has stored its data without regard to Bitnami's variables, as earlier
 * releases did: it has the id 1, and its records are in the image's own volume.
 */
final class StoredSingleNode {
  private static final String KAFKA = NodeConfigReader.KAFKA;

  private StoredSingleNode() {}

  static void keep(GivenSettings given) {
    Optional<Setting> roles = given.find(KAFKA + KafkaQuorum.ROLES);
    Optional<Path> own =
        given
            .find(NodeKeys.VOLUMES.name())
            .filter(volumes -> NodeKeys.VOLUMES.allows(volumes.value()))
            .map(volumes -> NodeKeys.VOLUMES.parser().apply(volumes.value()).get(0));
    if (roles.filter(BitnamiImage::hasSet).isEmpty()
        || given.list(KafkaQuorum.ROLES).size() != 2
        || given.list(KafkaQuorum.VOTERS).size() > 1
        || given.find(NodeKeys.DATA_DIR.name()).isPresent()
        || own.filter(it -> FileVolumes.hasUsed(it, it)).isEmpty()) {
      return;
    }
    String stored = "the node in " + own.get();
    for (String name : List.of("log.dirs", "log.dir")) {
      drop(given, name, own.get().toString(), stored + " has its records there");
    }
    if (FileVolumes.owner(own.get()).equals(Optional.of("gofka-1"))) {
      drop(given, "broker.id", "1", stored + " has the id 1");
      if (drop(given, "node.id", "1", stored + " has the id 1")) {
        given
            .find(KAFKA + KafkaQuorum.VOTERS)
            .ifPresent(it -> given.put(it.withValue(it.value().replaceFirst("^\\d+@", "1@"))));
      }
    }
  }

  /** Returns whether a variable of Bitnami's had another value than the stored one. */
  private static boolean drop(GivenSettings given, String name, String stored, String reason) {
    Optional<Setting> other =
        given
            .find(KAFKA + name)
            .filter(BitnamiImage::hasSet)
            .filter(setting -> !List.of(setting.value().split(",", -1)).contains(stored));
    other.ifPresent(
        setting -> {
          given.remove(setting.key());
          given.note(setting.where() + " is ignored: " + reason + ".");
        });
    return other.isPresent();
  }
}
