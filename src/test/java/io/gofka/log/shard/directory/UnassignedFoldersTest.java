package io.gofka.log.shard.directory;

import static io.gofka.log.shard.DivergingShards.setAside;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.Loggers;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.disk.LogFiles;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.support.InCi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Folders that a start finds without a replica. */
@InCi
class UnassignedFoldersTest extends TwoDirectories {
  private void restartAndWait() throws IOException {
    restart();
    host.advance(1);
    host.runAll();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void logOfATopicThatWasDeletedMeanwhileIsDeleted(boolean isCreatedAgain) throws IOException {
    appendMany(0, 3);
    fixture.unseen(Images.without(fixture.image(), TOPIC).withDeletedTopicIds(List.of(TOPIC.id())));
    if (isCreatedAgain) {
      fixture.unseen(
          Images.with(
              fixture.image(), new TopicImage(new UUID(1, 1), "topic", TOPIC.partitions())));
    }
    restartAndWait();

    assertEquals(List.of(), memoryA.files(LogFiles.SEGMENT));
  }

  @Test
  void logOfATopicThatTheMetadataHasNeverKnownIsKept() throws IOException {
    appendMany(0, 3);
    fixture.unseen(Images.without(fixture.image(), TOPIC));
    restartAndWait();

    assertEquals(List.of("KEPT UNKNOWN_TOPIC 0-3"), setAside(memoryA));
  }

  @Test
  void logThatWasReassignedMeanwhileIsKept() throws IOException {
    appendMany(0, 3);
    var elsewhere = new PartitionImage(List.of(2), List.of(2), 2, 1, 1);
    fixture.unseen(
        Images.with(fixture.image(), new TopicImage(TOPIC.id(), "topic", List.of(elsewhere))));
    restartAndWait();

    assertEquals(List.of("KEPT REASSIGNED 0-3"), setAside(memoryA));
  }

  /** Only the folder's own topic has a say, and only with settings that are known to be current. */
  @ParameterizedTest
  @CsvSource({"true,true,0", "false,true,1", "true,false,1"})
  void retentionDeletesALogThatTheStartHasKept(boolean isSameTopic, boolean isRegistered, int left)
      throws IOException {
    appendMany(0, 3);
    var elsewhere = new PartitionImage(List.of(2), List.of(2), 2, 1, 1);
    UUID topicId = isSameTopic ? TOPIC.id() : new UUID(1, 1);
    fixture.unseen(
        Images.with(
            Images.without(fixture.image(), TOPIC),
            new TopicImage(topicId, "topic", List.of(elsewhere))));
    fixture.registerAt(fixture.image().metadataOffset() + (isRegistered ? 0 : 1));
    restartAndWait();
    host.elapse(Duration.ofDays(8).toMillis());
    fixture.shard().tidy();
    host.runAll();

    assertEquals(left, setAside(memoryA).size());
  }

  @Test
  void emptyLogIsDeletedButSomebodysFolderIsNot() throws IOException {
    memoryA.put(LogFiles.segment("other-0", 0), new byte[0]);
    memoryA.put("notes-1/todo.log", new byte[0]);
    restartAndWait();

    assertEquals(1, memoryA.files("-stray/todo.log").size());
    assertEquals(1, memoryA.files(LogFiles.SEGMENT).size());
  }

  @Test
  void warningNamesOffsetsOnlyForAFolderWithRecords() throws IOException {
    appendMany(0, 3);
    fixture.unseen(Images.without(fixture.image(), TOPIC));
    memoryA.put(LogFiles.segment("torn-0", 181), new byte[5]);
    Logger logger = (Logger) Loggers.of(ShardFolders.class);
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    logger.addAppender(logged);
    try {
      restartAndWait();
    } finally {
      logger.detachAppender(logged);
    }

    String lines = logged.list.toString();
    assertTrue(lines.contains("from offset 0 to 2, which are kept as topic-0."), lines);
    assertTrue(lines.contains("without readable records is set aside as torn-0."), lines);
  }

  @Test
  void unfinishedCopyIsKeptIfItsOriginalIsGone() throws IOException {
    appendMany(0, 3);
    memoryA
        .list("topic-0")
        .forEach(
            file ->
                memoryB.put(
                    "topic-0." + "0".repeat(32) + "-future/" + file,
                    memoryA.content("topic-0/" + file)));
    memoryA.delete("topic-0");
    restartAndWait();

    assertEquals(List.of("KEPT UNFINISHED_MOVE 0-3"), setAside(memoryB));
  }

  @Test
  void strayFolderWithoutANoteIsDescribedByItsFiles() throws IOException {
    appendMany(0, 30);
    memoryA.rename("topic-0", "topic-0." + "a".repeat(32) + "-stray");

    assertEquals(List.of("KEPT UNKNOWN 0-30"), setAside(memoryA));
    assertEquals(ID, SetAsideFolder.list(memoryA).get(0).note().partition());
  }
}
