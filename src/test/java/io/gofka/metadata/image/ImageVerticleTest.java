package io.gofka.metadata.image;

import static io.gofka.metadata.image.ImageAddresses.METADATA_CHANGED;
import static io.gofka.metadata.image.ImageAddresses.METADATA_IMAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.record.Images;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Bus;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ImageVerticleTest {
  private static final Address<String, String> ECHO = new Address<>("test.echo");
  private static final Announcement<String> NEWS = new Announcement<>("test.news");
  private static final ClusterImage A = Images.withTopic(Images.cluster(1), "a", 1, 1);
  private static final ClusterImage AB = Images.withTopic(A, "b", 1, 1);
  private static final ClusterImage ABC = Images.withTopic(AB, "c", 1, 1);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final RecordingVerticle verticle = new RecordingVerticle(bus);

  @Test
  void changeThatOvertakesTheReplyIsPartOfTheFirstImage() throws Exception {
    loop.run(() -> bus.serve(METADATA_IMAGE, asked -> announce(A, AB).map(A)));
    loop.run(verticle::start);
    loop.run(() -> announce(AB, ABC));

    assertEquals(List.of("first [a, b]", "change [a, b, c]"), seen);
  }

  @Test
  void changeOlderThanTheFirstImageIsDropped() throws Exception {
    startWith(ABC);
    loop.run(() -> announce(A, AB));

    assertEquals(List.of("first [a, b, c]"), seen);
  }

  @Test
  void changeAtTheSameOffsetIsPassedOn() throws Exception {
    startWith(A);
    loop.run(() -> announce(A, A));

    assertEquals(List.of("first [a]", "change [a]"), seen);
  }

  @Test
  void stopEndsChangesListenersAndAddresses() throws Exception {
    startWith(A);
    bus.announce(NEWS, "before");
    loop.run(() -> bus.delivered(NEWS));

    loop.run(() -> verticle.stop().mapEmpty());
    bus.announce(NEWS, "after");
    loop.run(() -> announce(A, AB));

    assertEquals(List.of("first [a]", "before"), seen);
    ApiException refused = assertThrows(ApiException.class, () -> bus.request(ECHO, "x").await());
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refused.errorCode());
  }

  private void startWith(ClusterImage first) throws Exception {
    loop.run(() -> bus.serve(METADATA_IMAGE, asked -> Future.succeededFuture(first)));
    loop.run(verticle::start);
  }

  private Future<Void> announce(ClusterImage before, ClusterImage after) {
    bus.announce(METADATA_CHANGED, ImageDifference.between(before, after));
    return bus.delivered(METADATA_CHANGED);
  }

  private final class RecordingVerticle extends ImageVerticle {
    RecordingVerticle(Bus bus) {
      super(bus);
    }

    @Override
    public Future<Void> start() {
      return followMetadata()
          .compose(first -> handlers.listen(NEWS, seen::add))
          .compose(listening -> handlers.serve(ECHO, Future::succeededFuture));
    }

    @Override
    protected void onImage(ClusterImage first) {
      seen.add("first " + first.topicsByName().keySet());
    }

    @Override
    protected void onChange(ImageChange change) {
      seen.add("change " + change.image().topicsByName().keySet());
    }
  }
}
