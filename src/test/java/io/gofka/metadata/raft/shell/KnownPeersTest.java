package io.gofka.metadata.raft.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.VoterSet;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KnownPeersTest {
  private static final HostPort PLACE = new HostPort("localhost", 1);

  @Test
  void discoveryCannotAddNamesForEver() {
    KnownPeers peers = new KnownPeers("self", new TreeMap<>(Map.of("configured", PLACE)));
    for (int i = 0; i < 10_000; i++) {
      peers.addContacts(new TreeMap<>(Map.of("another" + i, PLACE)));
    }
    assertEquals(KnownPeers.MAX_CONTACTS, peers.contacts().size());
    assertEquals(PLACE, peers.configured().get("configured"));
    assertEquals(
        KnownPeers.MAX_CONTACTS, peers.news(VoterSet.EMPTY).orElseThrow().addresses().size());
  }
}
