package io.gofka.tools.balance;

import io.gofka.client.Setting;
import io.gofka.common.TopicPartition;
import io.gofka.tools.balance.DiskUsage.Directory;
import io.gofka.tools.balance.DiskUsage.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What brokers tell about their disks and settings, as a test describes it. */
public final class ToldBrokers {
  public final Map<String, Map<String, String>> topics = new HashMap<>();
  private final Map<Integer, List<Directory>> disks = new HashMap<>();
  private final Map<Integer, Map<String, Setting>> settings = new HashMap<>();

  /** Adds a disk of 1,000 bytes. */
  public void disk(int brokerId, long usedBytes, Map<TopicPartition, Long> sizes) {
    disks
        .computeIfAbsent(brokerId, first -> new ArrayList<>())
        .add(new Directory("/data", 1_000, 1_000 - usedBytes, State.OPEN, sizes));
    settings.putIfAbsent(brokerId, new HashMap<>());
  }

  public void set(int brokerId, String name, Object value) {
    settings
        .computeIfAbsent(brokerId, first -> new HashMap<>())
        .put(name, new Setting(Optional.of(value.toString()), Setting.Source.FILE, ""));
  }

  public Destinations destinations() {
    return Destinations.of(new DiskUsage(disks), settings, topics);
  }
}
