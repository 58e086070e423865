package io.gofka.streams.state;

import static io.gofka.streams.state.NumberedWrites.IDENTITY;
import static io.gofka.streams.state.NumberedWrites.LEFT;
import static io.gofka.streams.state.NumberedWrites.MEMORY_BYTES;
import static io.gofka.streams.state.NumberedWrites.RIGHT;
import static io.gofka.streams.state.NumberedWrites.assertAtItsCheckpoint;
import static io.gofka.streams.state.NumberedWrites.next;
import static io.gofka.streams.state.NumberedWrites.writeUpTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.Await;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;

class StateFolderTest {
  private static final int WRITES = 20;

  @TempDir Path path;

  private StateFolder open() {
    return StateFolder.open(path, "shop", UUID.randomUUID());
  }

  private UUID fill() {
    try (StateFolder folder = open()) {
      writeUpTo(WRITES, folder.store(IDENTITY, MEMORY_BYTES));
      return folder.id();
    }
  }

  private long writesAtNextStart(UUID identity) {
    try (StateFolder folder = open()) {
      Store store = folder.store(identity, MEMORY_BYTES);
      assertAtItsCheckpoint(store);
      return next(store);
    }
  }

  private List<File> filesOfTheStore(String pattern) {
    return List.of(path.resolve("rocksdb").toFile().listFiles((in, name) -> name.matches(pattern)));
  }

  private static void assertFails(String message, Executable call) {
    String told = assertThrows(StoreException.class, call).getMessage();
    assertTrue(told.contains(message), told);
  }

  @Test
  void resetEmptiesTheStateAndKeepsTheId() {
    UUID id = fill();
    assertEquals(WRITES, writesAtNextStart(IDENTITY));

    assertEquals(0, writesAtNextStart(new UUID(2, 2)));
    try (StateFolder folder = open()) {
      assertEquals(id, folder.id());
    }
  }

  @Test
  void secondInstanceIsRefusedUntilTheFirstHasClosed() {
    StateFolder first = open();
    assertFails("Another instance uses the state folder", this::open);
    first.close();
    open().close();
  }

  @Test
  void folderOfAnotherApplicationIsRefusedAndKept() {
    fill();
    assertFails(
        "has the state of the application shop, not of bank",
        () -> StateFolder.open(path, "bank", UUID.randomUUID()));
    assertEquals(WRITES, writesAtNextStart(IDENTITY));
  }

  @Test
  void folderWithOtherFilesIsRefusedAndNotTouched() throws IOException {
    Path other = Files.createDirectory(path.resolve("rocksdb"));
    assertFails("has other files, such as rocksdb", this::open);
    try (Stream<Path> files = Files.list(path)) {
      assertEquals(List.of(other), files.toList());
    }
  }

  @Test
  void rootOfANewVolumeIsTaken() throws IOException {
    Files.createDirectory(path.resolve("lost+found"));
    fill();
    assertEquals(WRITES, writesAtNextStart(IDENTITY));
  }

  @Test
  void fileInPlaceOfAFolderIsRefused() throws IOException {
    Path file = Files.createFile(path.resolve("file"));
    assertFails("must be a folder", () -> StateFolder.open(file, "shop", IDENTITY));
  }

  @ParameterizedTest
  @CsvSource({
    "format=2, has format 2",
    "format=1, has a damaged streams.properties. Delete the folder",
    "'', has a damaged streams.properties",
    "\\u12, has a damaged streams.properties"
  })
  void propertiesThatCannotBeReadAreRefused(String content, String message) throws IOException {
    fill();
    Files.writeString(path.resolve("streams.properties"), content);
    assertFails(message, this::open);
    assertFalse(filesOfTheStore(".*\\.sst").isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "CURRENT, deleted",
    "CURRENT, overwritten",
    "MANIFEST.*, deleted",
    "MANIFEST.*, overwritten",
    ".*\\.sst, deleted",
    ".*\\.sst, overwritten"
  })
  void storeThatCannotBeOpenedBeginsEmpty(String files, String damage) throws IOException {
    fill();
    for (File file : filesOfTheStore(files)) {
      if (damage.equals("deleted")) {
        Files.delete(file.toPath());
      } else {
        Files.writeString(file.toPath(), "x".repeat((int) file.length()));
      }
    }
    assertEquals(0, writesAtNextStart(IDENTITY));
    fill();
    assertEquals(WRITES, writesAtNextStart(IDENTITY));
  }

  @Test
  void damageThatAReadFindsIsNamedAndGoneAtTheNextStart() throws IOException {
    fill();
    Path table = filesOfTheStore(".*\\.sst").get(0).toPath();
    byte[] bytes = Files.readAllBytes(table);
    bytes[bytes.length / 4] ^= 1;
    Files.write(table, bytes);

    try (StateFolder folder = open()) {
      StoredState state = folder.store(IDENTITY, MEMORY_BYTES).state(LEFT);
      assertFails("is damaged", () -> state.scan(KeyRange.ALL, Integer.MAX_VALUE));
    }
    assertEquals(0, writesAtNextStart(IDENTITY));
  }

  @Test
  void closedStoreFailsWithoutCrashingTheProcess() {
    StateFolder folder = open();
    Store store = folder.store(IDENTITY, MEMORY_BYTES);
    writeUpTo(1, store);
    folder.close();

    assertFails("is closed", () -> store.state(LEFT).get(Bytes.EMPTY));
    assertFails("is closed", () -> store.state(LEFT).scan(KeyRange.ALL, 1));
    assertFails("is closed", () -> writeUpTo(2, store));
    assertFails("is closed", () -> store.drop(LEFT));
    store.close();
  }

  @Test
  void quietStoreIsFlushedAfterItsInterval() {
    try (Store store = RocksStore.open(path.resolve("rocksdb"), MEMORY_BYTES, 10)) {
      writeUpTo(1, store);
      Await.until("a table is written", () -> !filesOfTheStore(".*\\.sst").isEmpty());
    }
  }

  @Test
  void droppedStateFreesItsSpace() {
    fill();
    try (StateFolder folder = open()) {
      Store store = folder.store(IDENTITY, MEMORY_BYTES);
      store.drop(LEFT);
      store.drop(RIGHT);
      Await.until(
          "the tables are gone",
          () -> filesOfTheStore(".*\\.sst").stream().mapToLong(File::length).sum() < 10_000);
    }
  }

  @Test
  void withoutRocksDbTheUserIsToldWhatToAdd() throws Exception {
    URL[] withoutRocksDb =
        Stream.of(StateFolder.class, Logger.class)
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
            .toArray(URL[]::new);
    try (var loader = new URLClassLoader(withoutRocksDb, ClassLoader.getPlatformClassLoader())) {
      var check =
          loader.loadClass(StateFolder.class.getName()).getMethod("requireRocksDb", long.class);
      Throwable told =
          assertThrows(InvocationTargetException.class, () -> check.invoke(null, MEMORY_BYTES))
              .getCause();
      assertEquals(IllegalStateException.class, told.getClass());
      assertTrue(told.getMessage().contains("Add org.rocksdb:rocksdbjni"), told.getMessage());
    }
  }

  @Test
  void memoryInMegabytesByMistakeIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> StateFolder.requireRocksDb(256));
  }
}
