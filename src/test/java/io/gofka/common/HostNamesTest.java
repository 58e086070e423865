package io.gofka.common;

import static io.gofka.support.Hang.LIMIT_MS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.node.TestVertx;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@InLongRuns
class HostNamesTest {

  private final Vertx vertx = TestVertx.create();
  private final io.vertx.core.Context context = vertx.getOrCreateContext();
  private final Map<String, String> hosts = new ConcurrentHashMap<>();
  private final Map<String, CountDownLatch> silent = new ConcurrentHashMap<>();
  private final AtomicInteger lookups = new AtomicInteger();
  private final HostNames names = new HostNames(vertx, this::nameServer);

  private InetAddress[] nameServer(String host) throws UnknownHostException {
    lookups.incrementAndGet();
    String address = hosts.get(host);
    CountDownLatch answers = silent.get(host);
    try {
      if (answers != null) {
        answers.await();
      }
    } catch (InterruptedException stopped) {
      throw new IllegalStateException(stopped);
    }
    if (address == null) {
      throw new UnknownHostException(host);
    }
    return new InetAddress[] {InetAddress.getByName(address)};
  }

  @AfterEach
  void close() throws Exception {
    silent.values().forEach(CountDownLatch::countDown);
    await(vertx.close());
  }

  @Test
  void nodeThatMovesIsFoundAtItsNewAddress() throws Exception {
    hosts.put("gofka-1", "10.0.0.1");
    assertEquals("10.0.0.1", address("gofka-1"));
    hosts.put("gofka-1", "10.0.0.2");
    awaitAddress("gofka-1", "10.0.0.2");
  }

  @Test
  void nameThatIsAddedLaterIsFound() throws Exception {
    assertThrows(UnknownHostException.class, () -> address("gofka-2"));
    hosts.put("gofka-2", "10.0.0.2");
    assertEquals("10.0.0.2", address("gofka-2"));
  }

  @Test
  void silentNameServerHoldsUpNoOtherName() throws Exception {
    hosts.put("quick", "10.0.0.1");
    hosts.put("slow", "10.0.0.2");
    silent.put("slow", new CountDownLatch(1));
    Future<List<InetAddress>> slow = later("slow");
    assertEquals("10.0.0.1", address("quick"));
    assertInstanceOf(
        TimeoutException.class, assertThrows(ExecutionException.class, () -> get(slow)).getCause());
  }

  /** The operating system asks the second name server only when the first has been silent. */
  @Test
  void answerThatComesTooLateForOneConnectionServesTheNext() throws Exception {
    CountDownLatch second = new CountDownLatch(1);
    hosts.put("slow", "10.0.0.2");
    silent.put("slow", second);
    assertThrows(TimeoutException.class, () -> address("slow"));
    silent.put("slow", new CountDownLatch(1));
    Future<List<InetAddress>> next = later("slow");
    second.countDown();
    assertEquals("10.0.0.2", await(next).get(0).getHostAddress());
  }

  /** The name server is asked for a name that has been written to the hosts file meanwhile. */
  @Test
  void lookupThatHangsHidesNothingThatIsKnownSince() throws Exception {
    CountDownLatch silence = new CountDownLatch(1);
    silent.put("added", silence);
    assertThrows(TimeoutException.class, () -> address("added"));
    silent.remove("added");
    hosts.put("added", "10.0.0.2");
    awaitAddress("added", "10.0.0.2");
    silence.countDown(); // It says that there is no such name, which was so when it was asked.
    awaitLookups(3, "added");
    assertEquals("10.0.0.2", address("added"));
  }

  @Test
  void lastKnownAddressIsUsedWhileNoNameServerAnswers() throws Exception {
    hosts.put("gofka-1", "10.0.0.1");
    assertEquals("10.0.0.1", address("gofka-1"));
    silent.put("gofka-1", new CountDownLatch(1));
    awaitLookups(2, "gofka-1");
    assertEquals("10.0.0.1", address("gofka-1"));
    hosts.remove("gofka-1");
    silent.remove("gofka-1").countDown();
    awaitLookups(3, "gofka-1");
    assertEquals("10.0.0.1", address("gofka-1"));
  }

  @Test
  void connectionsMadeAtTheSameTimeShareOneLookup() throws Exception {
    hosts.put("gofka-1", "10.0.0.1");
    silent.put("gofka-1", new CountDownLatch(1));
    List<Future<List<InetAddress>>> all = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      all.add(later("gofka-1"));
    }
    address("127.0.0.1"); // The loop has taken all of them.
    silent.remove("gofka-1").countDown();
    for (Future<List<InetAddress>> one : all) {
      assertEquals("10.0.0.1", await(one).get(0).getHostAddress());
    }
    assertEquals(1, lookups.get());
  }

  @Test
  void ipAddressesAreNotLookedUp() throws Exception {
    assertEquals("127.0.0.1", address("127.0.0.1"));
    assertEquals("0:0:0:0:0:0:0:1", address("::1"));
    assertEquals(0, lookups.get());
  }

  private void awaitAddress(String host, String wanted) {
    Await.until(host + " is " + wanted, () -> address(host).equals(wanted));
  }

  private void awaitLookups(int count, String host) {
    Await.until(
        host + " is looked up again",
        () -> {
          assertDoesNotThrow(() -> address(host));
          return lookups.get() >= count;
        });
  }

  private String address(String host) throws Exception {
    return await(later(host)).get(0).getHostAddress();
  }

  private Future<List<InetAddress>> later(String host) {
    Promise<List<InetAddress>> found = Promise.promise();
    context.runOnContext(v -> names.lookUp(host).onComplete(found));
    return found.future();
  }

  private static <T> T await(Future<T> future) throws Exception {
    try {
      return get(future);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof Exception cause ? cause : failed;
    }
  }

  private static <T> T get(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(LIMIT_MS, TimeUnit.MILLISECONDS);
  }
}
