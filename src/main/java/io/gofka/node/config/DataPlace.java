package io.gofka.node.config;

import io.gofka.common.Role;
import io.gofka.node.directory.FileVolumes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Chooses the data directory among {@code server.volumes}, so that a node in a container finds the
 * volume that was mounted for another image. Data that a node has stored comes before all else.
 */
final class DataPlace {
  private final NodeValues values;
  private final List<Path> volumes;
  private final Set<Path> mounts;
  private final List<Path> mounted;
  private final List<String> notes;

  private DataPlace(NodeValues values, List<Path> volumes, Set<Path> mounts, List<String> notes) {
    this.values = values;
    this.volumes = volumes;
    this.mounts = mounts;
    this.notes = notes;
    // The image itself mounts a volume at the first one.
    this.mounted =
        volumes.stream().skip(1).filter(it -> mounts.stream().anyMatch(it::startsWith)).toList();
  }

  /** The setting of the data directory; none when other settings or the default decide. */
  static List<Setting> settings(
      NodeValues values, Supplier<Set<Path>> mounts, List<Mistake> mistakes, List<String> notes) {
    Optional<List<Path>> volumes = values.find(NodeKeys.VOLUMES);
    if (volumes.isEmpty() || values.isSet(values.nameUsed(NodeKeys.DATA_DIR))) {
      return List.of();
    }
    DataPlace place = new DataPlace(values, volumes.get(), mounts.get(), notes);
    Path chosen = values.hasLogDirs() ? place.withLogDirs() : place.withoutLogDirs(mistakes);
    Setting from = values.setting(NodeKeys.VOLUMES.name());
    return List.of(
        new Setting(NodeKeys.DATA_DIR.name(), chosen.toString(), from.where(), from.form()));
  }

  private Path withoutLogDirs(List<Mistake> mistakes) {
    List<Path> used = volumes.stream().filter(it -> FileVolumes.owner(it).isPresent()).toList();
    if (used.size() > 1) {
      mistakes.add(
          Mistake.refused(
              values.setting(NodeKeys.VOLUMES.name()),
              "",
              "each of " + used + " has the data of a node; set SERVER_DATA_DIR to the right one"));
    }
    Path chosen = used.stream().findFirst().or(() -> mounted.stream().findFirst()).orElse(first());
    if (!mounted.isEmpty() && !mounted.contains(chosen)) {
      notes.add(
          "The volume at %s is not used, because the node's data is in %s. To keep it in the volume, stop the node and move the files there."
              .formatted(mounted.get(0), chosen));
    }
    return chosen;
  }

  /** The metadata lies with the records, as in Kafka, unless it is elsewhere already. */
  private Path withLogDirs() {
    List<Path> logDirs = values.logDirs();
    Path wanted = logDirs.get(0);
    boolean inVolume = mounts.stream().anyMatch(wanted::startsWith);
    if (!mounted.isEmpty() && !inVolume) {
      notes.add(
          "The volume at %s is not used, because log.dirs is %s."
              .formatted(mounted.get(0), wanted));
    }
    if (FileVolumes.owner(first()).isEmpty() || wanted.equals(first())) {
      return wanted;
    }
    boolean belongTogether = logDirs.stream().anyMatch(it -> FileVolumes.hasUsed(first(), it));
    boolean complete =
        !values.roles().contains(Role.BROKER) || FileVolumes.hasUsed(first(), first());
    // Unlike a folder of the container, a volume isn't emptied when the container is replaced.
    boolean lacksDisk = inVolume && FileVolumes.lists(first(), wanted);
    if (belongTogether || ((complete || lacksDisk) && FileVolumes.owner(wanted).isEmpty())) {
      notes.add(
          "The node's metadata is in %s, apart from log.dirs. A new container needs both."
              .formatted(first()));
      return first();
    }
    notes.add(
        "The metadata in %s is not used: it belongs to records that are not in %s."
            .formatted(first(), wanted));
    return wanted;
  }

  private Path first() {
    return volumes.get(0);
  }
}
