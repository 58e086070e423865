package io.gofka.node.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.shell.FileMetadataDirectory;
import io.gofka.node.StartException;
import io.gofka.support.InCi;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileDataDirectoryTest {
  private static final HostPort ADDRESS = HostPort.parse("127.0.0.1:1");

  @TempDir private Path folder;

  @Test
  void missingFoldersAreCreated() throws IOException {
    Path path = folder.resolve("a/b/data");
    try (FileDataDirectory directory = FileDataDirectory.open(path)) {
      assertEquals(path, directory.path());
      assertTrue(Files.isDirectory(path));
      assertEquals(
          Long.toString(ProcessHandle.current().pid()), Files.readString(path.resolve(".lock")));
    }
  }

  @Test
  void linkToAFolderIsAFolder() throws IOException {
    Path real = Files.createDirectory(folder.resolve("real"));
    FileDataDirectory.open(Files.createSymbolicLink(folder.resolve("link"), real)).close();
    assertTrue(Files.exists(real.resolve(".lock")));
  }

  @Test
  void folderIsHeldByOneNodeAtATime() {
    try (FileDataDirectory first = FileDataDirectory.open(folder)) {
      assertEquals(
          "The data directory " + first.path() + " is used by another Gofka node in this process.",
          refusal(folder));
    }
    FileDataDirectory.open(folder).close();
  }

  @Test
  void dataOfKafkaIsNotTakenForAnEmptyFolder() throws IOException {
    Files.writeString(folder.resolve("meta.properties"), "version=1\n");
    assertTrue(refusal(folder).contains("contains data of Apache Kafka (meta.properties)"));
    assertEquals(List.of("meta.properties"), List.of(folder.toFile().list()));
    Files.writeString(
        folder.resolve("node-id"), "gofka-1\n"); // Used by a node of an earlier release.
    FileDataDirectory.open(folder).close();
  }

  @Test
  void folderBelongsToTheNodeThatWasThereFirst() {
    try (FileDataDirectory directory = FileDataDirectory.open(folder)) {
      directory.claimFor("one");
      directory.claimFor("one");
      assertEquals(
          "The data directory "
              + directory.path()
              + " belongs to node one, but server.node_id is other.",
          assertThrows(StartException.class, () -> directory.claimFor("other")).getMessage());
      directory.claimFor("one");
    }
  }

  private String claim(String stored, String nodeId) throws IOException {
    Files.writeString(folder.resolve("node-id"), stored.replace('0', '\0'));
    try (FileDataDirectory directory = FileDataDirectory.open(folder)) {
      directory.claimFor(nodeId);
      return Files.readString(folder.resolve("node-id"));
    } catch (StartException refused) {
      return refused.getMessage();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0000", "on", "on00", "00e\n", "one0"})
  void nameThatAPowerFailureHasTornIsWrittenAgain(String stored) throws IOException {
    FileMetadataDirectory.open(folder.resolve("metadata"), "one", ADDRESS, true);
    assertEquals("one\n", claim(stored, "one"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0000", "o", "o000"})
  void metadataTellsWhoseTornNameItWas(String stored) throws IOException {
    FileMetadataDirectory.open(folder.resolve("metadata"), "one", ADDRESS, true);
    assertEquals(
        "The data directory " + folder + " belongs to node one, but server.node_id is other.",
        claim(stored, "other"));
  }

  @Test
  void zeroedNameIsWrittenAgainWithoutMetadataOnlyWhileThereAreNoLogs() throws IOException {
    assertEquals("one\n", claim("0000", "one"));
    Files.createDirectory(folder.resolve("logs"));
    String refusal = claim("0000", "two");
    assertTrue(refusal.contains("node-id is damaged, and doesn't name node two."), refusal);
  }

  @Test
  void tornOrShorterNameOfAnotherNodeIsRefused() throws IOException {
    assertTrue(claim("tw00", "one").contains("node-id is damaged, and doesn't name node one."));
    assertTrue(claim("on\n", "one").contains("belongs to node on, but"));
  }

  @Test
  @InCi
  void folderOfAnotherProcessIsRefusedWithItsPid() throws Exception {
    Process holder =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx32m",
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName(),
                folder.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader out = holder.inputReader(StandardCharsets.UTF_8)) {
      assertEquals("held", out.readLine());
      assertEquals(
          "The data directory "
              + folder
              + " is used by another Gofka process (pid "
              + holder.pid()
              + ").",
          refusal(folder));
    } finally {
      holder.destroyForcibly().waitFor();
    }
    // The lock goes with the process, however it ends.
    FileDataDirectory.open(folder).close();
  }

  @Test
  @Needs(Need.LINUX)
  void fileSystemThatTakesNoFoldersIsNamedAsTheReason() {
    assertEquals(
        "can't be created: the file system doesn't allow new folders in /proc",
        FileDataDirectory.reason(Path.of("/proc/nope"), new NoSuchFileException("/proc/nope")));
  }

  @Test
  void fileOfThatNameIsRefused() throws IOException {
    Path file = Files.createFile(folder.resolve("data"));
    assertEquals(
        "The data directory " + file + " can't be used: there is a file of that name.",
        refusal(file));
    assertTrue(refusal(file.resolve("below")).contains("can't be created: "));
  }

  @Test
  @Needs(Need.LINUX)
  void folderThatCannotBeWrittenIsRefused() {
    // Nobody can create files there, root included.
    Path noPlace = Path.of("/proc/self");
    assertTrue(
        refusal(noPlace).startsWith("The data directory /proc/self is not writable"),
        refusal(noPlace));
    assertTrue(refusal(noPlace.resolve("data")).contains("can't be created: "));
  }

  @Test
  @Needs(Need.LINUX)
  void userWhoMustNotWriteIsNamedByNumber() throws IOException {
    Object owner = Files.getAttribute(folder, "unix:uid");
    assertEquals(
        "is not writable for this user (id "
            + owner
            + "); use chown -R, or run the node as the directory's owner",
        FileDataDirectory.reason(folder, new AccessDeniedException(folder.toString())));
  }

  private static String refusal(Path path) {
    String sentence =
        assertThrows(StartException.class, () -> FileDataDirectory.open(path)).getMessage();
    assertTrue(sentence.startsWith("The data directory " + path), sentence);
    assertEquals(1, sentence.lines().count());
    return sentence;
  }

  /** Another process that has the folder until it is killed. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] args) throws IOException {
      try (FileDataDirectory held = FileDataDirectory.open(Path.of(args[0]))) {
        System.out.println("held");
        if (System.in.read() == 0) {
          System.out.println(held.path());
        }
      }
    }
  }
}
