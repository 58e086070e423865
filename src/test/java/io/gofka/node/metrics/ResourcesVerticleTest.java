package io.gofka.node.metrics;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.system.process.Await;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ResourcesVerticleTest {
  private static final Disks.Space SPACE = new Disks.Space(100, 40);

  private final Vertx vertx = TestVertx.create();
  private final Bus bus = new Bus(vertx);
  private final AuditLog audit = new AuditLog((delayMs, action) -> {}, line -> {});
  private final CountDownLatch testEnded = new CountDownLatch(1);
  private volatile Callable<Disks.Space> disk = () -> SPACE;

  @BeforeEach
  void start() throws Exception {
    Disks disks =
        (Disks)
            Proxy.newProxyInstance(
                Disks.class.getClassLoader(),
                new Class<?>[] {Disks.class},
                (proxy, space, directory) -> disk.call());
    await(vertx.deployVerticle(new ResourcesVerticle(bus, disks, Set.of("/a"), Map::of, audit)));
    Await.until("the first figures", () -> measure().disks().equals(Map.of("/a", SPACE)));
  }

  @AfterEach
  void stop() throws Exception {
    testEnded.countDown();
    await(vertx.close());
  }

  private ResourceMetrics measure() throws Exception {
    return await(
        bus.request(ResourcesVerticle.RESOURCES_MEASURE, new ResourcesVerticle.MeasureResources()));
  }

  @Test
  void hangingDiskKeepsItsLastFiguresAndTakesOneWorker() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    disk =
        () -> {
          calls.incrementAndGet();
          testEnded.await();
          return SPACE;
        };
    Await.until("the disk hangs", () -> !measure().disks().isEmpty() && calls.get() > 0);
    assertEquals(Map.of("/a", SPACE), measure().disks());
    assertEquals(1, calls.get());
  }

  @Test
  void failedDiskHasNoFigures() {
    disk =
        () -> {
          throw new IOException("Input/output error");
        };
    Await.until("no figures", () -> measure().disks().isEmpty());
  }

  @Test
  void failedLoginsCountBeyondTheLimitOfTheAuditLog() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      audit.loginFailed("ops", InetAddress.getLoopbackAddress(), "PLAIN", "wrong password");
    }
    assertEquals(1_000, measure().failedLogins());
  }
}
