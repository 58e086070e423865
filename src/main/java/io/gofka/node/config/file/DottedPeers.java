package io.gofka.node.config.file;

import static java.util.stream.Collectors.joining;

import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.Setting;
import java.util.ArrayList;
import java.util.List;

/** Peers that are written with a key each, as in {@code server.cluster.peers.n1: host:42069}. */
public final class DottedPeers {
  private static final String PEERS = NodeKeys.PEERS.name();
  private static final String PREFIX = PEERS + ".";

  private DottedPeers() {}

  /** The settings of one file, with all its peers in one setting at the place of the first peer. */
  public static List<Setting> joined(List<Setting> settings) {
    List<Setting> peers =
        settings.stream()
            .filter(setting -> setting.key().equals(PEERS) || setting.key().startsWith(PREFIX))
            .toList();
    if (peers.isEmpty()) {
      return settings;
    }
    Setting first = peers.get(0);
    String value = peers.stream().map(DottedPeers::entries).collect(joining(","));
    List<Setting> all = new ArrayList<>(settings);
    int place = all.indexOf(first);
    all.removeAll(peers);
    all.add(place, new Setting(PEERS, value, first.where(), first.form()));
    return all;
  }

  private static String entries(Setting setting) {
    return setting.key().equals(PEERS)
        ? setting.value()
        : setting.key().substring(PREFIX.length()) + "=" + setting.value();
  }
}
