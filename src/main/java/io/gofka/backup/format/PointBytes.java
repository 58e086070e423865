package io.gofka.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.SavedPartition.Mark;
import io.gofka.backup.format.SavedTopic.Chain;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.SourceView;
import io.netty.buffer.ByteBufUtil;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Writes and reads a point, as the package describes it. */
public final class PointBytes {
  private interface Writer<T> {
    void write(T element) throws IOException;
  }

  private interface Reader<T> {
    T read() throws IOException;
  }

  /** A point's objects take several times the size of its body. */
  private static final long MAX_BODY_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private static final String WITHOUT_CUT =
      "Release 0.4.0 has written the point. It copies each partition up to a different moment, and saves no share groups.";

  private PointBytes() {}

  public static byte[] write(PointName name, Point point) {
    var body = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(body)))) {
      write(out, point.clusterId());
      out.writeLong(point.beganMs());
      out.writeLong(point.keepMs());
      write(out, point.topics(), topic -> write(out, topic));
      write(out, point.groupsProblem());
      writeGroups(out, point.groups());
      write(out, point.clusterFile());
      write(out, point.warnings(), warning -> write(out, warning));
      writeGroups(out, point.shareGroups());
      write(out, point.missingGroups(), group -> write(out, group));
      write(out, point.guarantee().level().text());
      write(out, point.guarantee().cause());
      write(out, point.guarantee().exceptions(), exception -> write(out, exception));
      write(out, point.positionTopics(), topic -> write(out, topic));
      writeTimes(out, point.leftOut().topics());
      writeTimes(out, point.leftOut().groups());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return Frame.write(name.key(), body.size(), out -> out.put(body.toByteArray()));
  }

  private static void write(DataOutputStream out, SavedTopic topic) throws IOException {
    write(out, topic.name());
    out.writeLong(topic.id().getMostSignificantBits());
    out.writeLong(topic.id().getLeastSignificantBits());
    out.writeInt(topic.replicas());
    write(out, topic.problem());
    write(
        out,
        new TreeMap<>(topic.settings().effective()).entrySet(),
        setting -> {
          write(out, setting.getKey());
          write(out, setting.getValue());
          out.writeBoolean(topic.settings().overridden().contains(setting.getKey()));
        });
    out.writeLong(topic.chain().id());
    out.writeLong(topic.chain().beganMs());
    out.writeLong(topic.chain().lastNumber());
    out.writeLong(topic.chain().lastId());
    write(out, topic.partitions(), partition -> write(out, partition));
  }

  private static void write(DataOutputStream out, SavedPartition partition) throws IOException {
    out.writeLong(partition.startOffset());
    out.writeLong(partition.endOffset());
    out.writeLong(partition.completeAtMs());
    out.writeBoolean(partition.lastBatch().isPresent());
    if (partition.lastBatch().isPresent()) {
      BatchHeader last = partition.lastBatch().get();
      out.writeLong(last.baseOffset());
      out.writeLong(last.lastOffset());
      out.writeLong(last.producerId());
      out.writeShort(last.producerEpoch());
      out.writeInt(last.baseSequence());
      out.writeLong(last.crc());
    }
    write(
        out,
        partition.marks(),
        mark -> {
          out.writeLong(mark.number());
          out.writeLong(mark.offset());
        });
  }

  private static void writeTimes(DataOutputStream out, Map<String, Long> byName)
      throws IOException {
    write(
        out,
        byName.entrySet(),
        entry -> {
          write(out, entry.getKey());
          out.writeLong(entry.getValue());
        });
  }

  private static void writeGroups(
      DataOutputStream out, Map<String, Map<TopicPartition, GroupView.Offset>> groups)
      throws IOException {
    write(
        out,
        new TreeMap<>(groups).entrySet(),
        group -> write(out, group.getKey(), group.getValue()));
  }

  private static void write(
      DataOutputStream out, String group, Map<TopicPartition, GroupView.Offset> offsets)
      throws IOException {
    write(out, group);
    write(
        out,
        new TreeMap<>(offsets).entrySet(),
        offset -> {
          write(out, offset.getKey().topic());
          out.writeInt(offset.getKey().partition());
          out.writeLong(offset.getValue().offset());
          write(out, offset.getValue().metadata());
        });
  }

  private static <T> void write(DataOutputStream out, Collection<T> list, Writer<T> writer)
      throws IOException {
    out.writeInt(list.size());
    for (T element : list) {
      writer.write(element);
    }
  }

  private static void write(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /**
   * @throws BackupException if the point is damaged or newer
   */
  public static Point read(PointName name, byte[] bytes) {
    var body = new ByteArrayInputStream(ByteBufUtil.getBytes(Frame.read(name.key(), bytes)));
    var inflated =
        new InflaterInputStream(body) {
          @Override
          public int read(byte[] into, int at, int length) throws IOException {
            if (inf.getBytesWritten() > MAX_BODY_BYTES) {
              throw BackupException.tooLarge(name.key());
            }
            return super.read(into, at, length);
          }
        };
    try (var in = new DataInputStream(new BufferedInputStream(inflated))) {
      return point(in);
    } catch (IOException | IllegalArgumentException wrong) {
      throw Frame.damaged(name.key(), "its content can't be read (" + wrong + ")");
    }
  }

  private static Point point(DataInputStream in) throws IOException {
    String clusterId = string(in);
    long beganMs = in.readLong();
    long keepMs = in.readLong();
    List<SavedTopic> topics = list(in, () -> topic(in));
    String groupsProblem = string(in);
    var groups = groups(in);
    String clusterFile = string(in);
    List<String> warnings = list(in, () -> string(in));
    in.mark(1);
    boolean goesOn = in.read() >= 0;
    in.reset();
    return new Point(
        clusterId,
        beganMs,
        keepMs,
        topics,
        groupsProblem,
        groups,
        clusterFile,
        warnings,
        goesOn ? groups(in) : Map.of(),
        goesOn ? names(in) : new TreeSet<>(),
        goesOn ? guarantee(in) : Guarantee.none(WITHOUT_CUT),
        goesOn ? names(in) : new TreeSet<>(),
        goesOn ? new LeftOut(times(in), times(in)) : LeftOut.NOTHING);
  }

  private static Map<String, Map<TopicPartition, GroupView.Offset>> groups(DataInputStream in)
      throws IOException {
    return map(in, () -> Map.entry(string(in), offsets(in)));
  }

  private static SortedSet<String> names(DataInputStream in) throws IOException {
    return new TreeSet<>(list(in, () -> string(in)));
  }

  private static Guarantee guarantee(DataInputStream in) throws IOException {
    return new Guarantee(Guarantee.Level.of(string(in)), string(in), list(in, () -> string(in)));
  }

  private static SortedMap<String, Long> times(DataInputStream in) throws IOException {
    return map(in, () -> Map.entry(string(in), in.readLong()));
  }

  private static SavedTopic topic(DataInputStream in) throws IOException {
    return new SavedTopic(
        string(in),
        new UUID(in.readLong(), in.readLong()),
        in.readInt(),
        string(in),
        settings(in),
        new Chain(in.readLong(), in.readLong(), in.readLong(), in.readLong()),
        list(in, () -> partition(in)));
  }

  private static SourceView.Settings settings(DataInputStream in) throws IOException {
    var settings = new SourceView.Settings(new HashMap<>(), new HashSet<>());
    for (int left = in.readInt(); left > 0; left--) {
      String name = string(in);
      settings.effective().put(name, string(in));
      if (in.readBoolean()) {
        settings.overridden().add(name);
      }
    }
    return settings;
  }

  private static SavedPartition partition(DataInputStream in) throws IOException {
    return new SavedPartition(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readBoolean()
            ? Optional.of(
                new BatchHeader(
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readShort(),
                    in.readInt(),
                    in.readLong()))
            : Optional.empty(),
        list(in, () -> new Mark(in.readLong(), in.readLong())));
  }

  private static Map<TopicPartition, GroupView.Offset> offsets(DataInputStream in)
      throws IOException {
    return map(
        in,
        () ->
            Map.entry(
                new TopicPartition(string(in), in.readInt()),
                new GroupView.Offset(in.readLong(), string(in))));
  }

  private static <K extends Comparable<K>, V> SortedMap<K, V> map(
      DataInputStream in, Reader<Map.Entry<K, V>> reader) throws IOException {
    SortedMap<K, V> map = new TreeMap<>();
    list(in, reader).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
    return map;
  }

  private static <T> List<T> list(DataInputStream in, Reader<T> reader) throws IOException {
    List<T> list = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      list.add(reader.read());
    }
    return list;
  }

  /** Names of topics and settings repeat often, and share their memory. */
  private static String string(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException();
    }
    return new String(bytes, UTF_8).intern();
  }
}
