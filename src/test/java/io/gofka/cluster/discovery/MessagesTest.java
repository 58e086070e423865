package io.gofka.cluster.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a node says that finds no others. */
class MessagesTest {
  /** Longer than a part of a name can be, so that no name server is asked. */
  private static final String NOWHERE = "x".repeat(64);

  private static Places places(HostPort... members) {
    return new Places(
        new FoundNode("a", Set.of(Role.BROKER), new HostPort("127.0.0.1", 1)),
        5701,
        List.of(members),
        Optional.empty(),
        new HostPort("224.2.2.3", 54327),
        "blue");
  }

  @Test
  void namesANameWithoutAddressOnce() {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger logger = (Logger) Loggers.of(NamesService.class);
    logger.addAppender(log);
    try {
      NamesService service =
          new NamesService(places(new HostPort(NOWHERE, 1), new HostPort("127.0.0.1", 2)));
      for (int i = 0; i < 3; i++) {
        assertEquals(1, ((List<?>) service.discoverNodes()).size());
      }
    } finally {
      logger.detachAppender(log);
    }
    assertEquals(1, log.list.size(), log.list::toString);
    String message = log.list.get(0).getFormattedMessage();
    assertTrue(message.contains("hazelcast.members: the name " + NOWHERE), message);
  }

  @Test
  void saysOnceWhatToCheckWhenNobodyIsFound() {
    AloneNotice notice = new AloneNotice(places(new HostPort("b", 5701)));
    for (int round = 0; round < 2; round++) {
      assertEquals(Optional.empty(), notice.onLook(true));
      assertEquals(Optional.empty(), notice.onLook(true));
      String message = notice.onLook(true).orElseThrow();
      assertTrue(message.contains("at [b:5701]") && message.contains("group blue"), message);
      assertEquals(Optional.empty(), notice.onLook(true));
      assertEquals(Optional.empty(), notice.onLook(false));
    }
    AloneNotice multicast = new AloneNotice(places());
    for (int i = 1; i < AloneNotice.PATIENCE; i++) {
      assertEquals(Optional.empty(), multicast.onLook(true));
    }
    String message = multicast.onLook(true).orElseThrow();
    assertTrue(message.contains("set hazelcast.members"), message);
  }
}
