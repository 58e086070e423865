package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.StartException;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.node.directory.FileLogDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataPlaceTest {
  private final Map<String, Setting> settings = new HashMap<>();
  private final List<Mistake> mistakes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private Path own;
  private Path ofKafka;
  private Path logs;

  @BeforeEach
  void imageHasTwoPlaces(@TempDir Path root) {
    own = root.resolve("gofka");
    ofKafka = root.resolve("kafka/data");
    logs = root.resolve("logs");
    set("server.volumes", own + "," + ofKafka);
  }

  private void set(String key, Object value) {
    settings.put(
        key, new Setting(key, value.toString(), new Origin.Other("test"), Setting.Form.YAML));
  }

  private Path dataDirWith(Path... mounts) {
    NodeValues values = new NodeValues(settings);
    return values.with(DataPlace.settings(values, () -> Set.of(mounts), mistakes, notes)).dataDir();
  }

  private static void nodeHasRun(Path dataDir, Path logDir) {
    try (FileDataDirectory data = FileDataDirectory.open(dataDir)) {
      data.claimFor("gofka-1");
      FileLogDirs.open(data, List.of(logDir)).close();
    }
  }

  @Test
  void volumeThatTheUserMountedComesBeforeThatOfTheImage() {
    assertEquals(own, dataDirWith(own));
    assertEquals(ofKafka, dataDirWith(own, ofKafka));
    assertEquals(ofKafka, dataDirWith(own, ofKafka.getParent()));
    assertEquals(List.of(), notes);
  }

  @Test
  void storedDataComesBeforeAnEmptyVolume() {
    nodeHasRun(own, own);
    assertEquals(own, dataDirWith(own, ofKafka));
    assertTrue(notes.get(0).startsWith("The volume at " + ofKafka + " is not used"), notes.get(0));
  }

  @Test
  void dataInTwoPlacesIsRefused() {
    nodeHasRun(own, own);
    nodeHasRun(ofKafka, ofKafka);
    dataDirWith(own, ofKafka);
    assertTrue(mistakes.get(0).message().contains("set SERVER_DATA_DIR"), mistakes::toString);
  }

  @Test
  void metadataLiesWithTheRecordsAndAnUnusedVolumeIsNamed() {
    set("kafka.log.dirs", logs);
    assertEquals(logs, dataDirWith(own, ofKafka));
    assertEquals(
        List.of("The volume at " + ofKafka + " is not used, because log.dirs is " + logs + "."),
        notes);
  }

  @Test
  void metadataApartFromItsRecordsIsUsedAsLongAsTheyAreThere() throws IOException {
    set("kafka.log.dirs", logs);
    nodeHasRun(own, logs);
    assertEquals(own, dataDirWith(own));
    Files.move(logs, logs.resolveSibling("gone"));
    assertEquals(logs, dataDirWith(own));
    nodeHasRun(logs, logs);
    assertEquals(logs, dataDirWith(own));
  }

  @Test
  void volumeThatHadRecordsAndIsEmptyBeginsNoNewCluster() throws IOException {
    set("kafka.log.dirs", logs);
    nodeHasRun(own, logs);
    Files.move(logs, logs.resolveSibling("not-mounted"));
    Path chosen = dataDirWith(own, logs);
    StartException refused = assertThrows(StartException.class, () -> nodeHasRun(chosen, logs));
    assertTrue(refused.getMessage().contains("Is its disk mounted?"), refused.getMessage());
  }

  @Test
  void controllerKeepsItsMetadataAlthoughItHasNoRecords() {
    set("kafka.log.dirs", logs);
    set("server.roles", "controller");
    try (FileDataDirectory data = FileDataDirectory.open(own)) {
      data.claimFor("gofka-1");
    }
    assertEquals(own, dataDirWith(own));
  }

  @Test
  void settingsOfTheUserComeFirst() {
    nodeHasRun(own, own);
    set("kafka.metadata.log.dir", logs);
    assertEquals(logs, dataDirWith(own, ofKafka));
    settings.remove("kafka.metadata.log.dir");
    set("server.data_dir", logs);
    assertEquals(logs, dataDirWith(own, ofKafka));
  }
}
