package io.gofka.log.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Interception;
import io.gofka.log.message.LogShards;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.ForwardingFile;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
  private static final int LIMIT = 3;

  private final MemoryDisk disk = new MemoryDisk();
  private final OpenFiles openFiles = new OpenFiles(LIMIT);
  private final List<Segment> segments = new ArrayList<>();
  private int open;
  private int mostOpen;

  private Segment segment(int number) {
    while (segments.size() <= number) {
      String folder = "topic-" + segments.size();
      disk.createFolder(folder);
      Segment segment = Segment.empty(disk, folder, 0, 0);
      segment.track(openFiles);
      segments.add(segment);
    }
    return segments.get(number);
  }

  @Test
  void noMoreFilesAreOpenThanAllowed() throws IOException {
    for (int i = 0; i < 100; i++) {
      segment(i).file();
      assertTrue(disk.openReferences() <= LIMIT, disk.openReferences() + " open files");
    }
    assertEquals(LIMIT, openFiles.count());
  }

  @Test
  void fileThatIsUsedAgainAndAgainStaysOpen() throws IOException {
    for (int i = 1; i < 20; i++) {
      segment(0).file();
      segment(i).file();
      assertTrue(segment(0).isOpen(), "closed with the opening of " + i);
    }
  }

  @Test
  void closedFileIsOpenedAgainWhenItIsNeeded() throws IOException {
    for (int i = 0; i < 10; i++) {
      segment(i).file();
    }
    assertFalse(segment(0).isOpen());
    segment(0).file();
    assertTrue(segment(0).isOpen());
    assertEquals(LIMIT, disk.openReferences());
  }

  @Test
  void fileThatSomebodyHoldsStaysReadable() throws IOException {
    DiskFile held = segment(0).file().retain();
    for (int i = 1; i < 10; i++) {
      segment(i).file();
    }
    assertFalse(segment(0).isOpen());
    assertEquals(LIMIT + 1, disk.openReferences());
    held.release();
    assertEquals(LIMIT, disk.openReferences());
  }

  /** Files that were opened and not yet closed, however many hold them. */
  private final class CountedFile extends ForwardingFile {
    private int references = 1;

    CountedFile(DiskFile file) {
      super(file);
      open++;
      mostOpen = Math.max(mostOpen, open);
    }

    @Override
    public DiskFile retain() {
      references++;
      return super.retain();
    }

    @Override
    public boolean release() {
      references--;
      open -= references == 0 ? 1 : 0;
      return super.release();
    }
  }

  @Test
  void appendsThatWaitForAWorkerHoldOnlySomeFilesOpen() throws IOException {
    Disk counting =
        Interception.of(
            Disk.class,
            disk,
            (method, arguments, result) ->
                result instanceof DiskFile file ? new CountedFile(file) : result);
    ShardFixture fixture = new ShardFixture(counting);
    LogShards shards = new LogShards(16);
    fixture.shards(shards.count());
    fixture.start();
    TopicImage topic = ShardFixture.topic("topic", 400 * shards.count());
    fixture.change(topic, Map.of("gofka.durability", "fsync"));
    fixture.host().runAll(); // Creates the folders.
    List<TopicIdPartition> own =
        IntStream.range(0, topic.partitions().size())
            .mapToObj(topic::partition)
            .filter(partition -> shards.of(partition) == 0)
            .toList();
    own.forEach(partition -> fixture.append(partition, "first"));
    own.forEach(partition -> fixture.append(partition, "next, which follows the first"));
    assertEquals(own.size(), fixture.host().writes(), "appends wait");
    while (fixture.host().writes() > 0) {
      fixture.host().runSome();
    }
    int most = OpenFiles.MAX_PER_NODE / shards.count() + OpenFiles.MAX_LENT;
    assertTrue(own.size() > most + 100);
    // One more is being opened, and one written to.
    assertTrue(mostOpen <= most + 2, mostOpen + " open files");
    assertTrue(fixture.stop());
    assertEquals(0, open);
  }
}
