package io.gofka.platform.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Need.LINUX)
class FileSystemSyncTest {
  /** On a file system of its own in every Linux. */
  private static final Path ELSEWHERE = Path.of("/proc");

  @TempDir Path directory;

  private Path program(String script) throws IOException {
    Path program = Files.writeString(directory.resolve("program"), "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  private Set<String> ownType() throws IOException {
    return Set.of(Files.getFileStore(directory).type());
  }

  private boolean syncWith(Path program, long minWaitMs) throws IOException {
    return new FileSystemSync(program, ownType(), minWaitMs).sync(List.of(directory));
  }

  @Test
  void programOfTheSystemSyncs() throws IOException {
    assertTrue(syncWith(Path.of("/bin/sync"), Hang.NEVER_MS));
  }

  @Test
  void eachFileSystemIsSyncedOnceAlsoBehindALink() throws IOException {
    Path folder = Files.createDirectory(directory.resolve("folder"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), ELSEWHERE);
    Path program = program("echo \"$@\" > \"$0.arguments\"");
    Set<String> types = Set.of(Files.getFileStore(directory).type(), "proc");

    assertTrue(
        new FileSystemSync(program, types, Hang.NEVER_MS).sync(List.of(directory, folder, link)));

    assertEquals(
        List.of("-f " + directory + " " + link),
        Files.readAllLines(directory.resolve("program.arguments")));
  }

  @Test
  void folderOnAnUnknownKindOfFileSystemIsNotSynced() throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("link"), ELSEWHERE);
    var sync = new FileSystemSync(program("exit 0"), ownType(), Hang.NEVER_MS);
    assertFalse(sync.sync(List.of(directory, link)));
  }

  @Test
  void programThatIsMissingOrFailsHasNotSynced() throws IOException {
    assertFalse(syncWith(directory.resolve("missing"), Hang.NEVER_MS));
    assertFalse(syncWith(program("exit 1"), Hang.NEVER_MS));
  }

  @Test
  void errorsAreReportedFromLinux58On() throws IOException {
    var sync = new FileSystemSync(program("exit 0"), ownType(), Hang.NEVER_MS);
    assertEquals(
        List.of("5.8.0", "5.15.0-91-generic", "6.1.0-13-amd64"),
        Stream.of("", "4.18.0-513.el8", "5.7.19", "5.8.0", "5.15.0-91-generic", "6.1.0-13-amd64")
            .filter(sync::reportsErrors)
            .toList());
  }

  @Test
  void syncOfOneShardThatHasGotAnErrorHidesItFromTheOtherShards() throws IOException {
    var sync = new FileSystemSync(program("exit 1"), ownType(), Hang.NEVER_MS);
    assertFalse(sync.sync(List.of(directory)));
    program("exit 0");
    assertTrue(sync.sync(List.of(directory)));
    assertFalse(sync.reportsErrors("6.1.0"));
  }

  @Test
  void programThatNeverEndsHasNotSynced() throws IOException {
    assertFalse(syncWith(program("read -r line"), 0));
  }
}
