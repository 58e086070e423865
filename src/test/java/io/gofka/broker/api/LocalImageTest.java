package io.gofka.broker.api;

import static io.gofka.platform.config.BrokerLogKeys.MESSAGE_MAX_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.record.Images;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.support.TestLoop;
import io.vertx.core.Vertx;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalImageTest {
  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);

  @Test
  void dynamicSettingsApplyWhenAChangeOvertakesTheFirstImage() throws Exception {
    ClusterImage first =
        Images.apply(
            Images.cluster(1),
            new ConfigRecord()
                .resourceType(ConfigResource.ALL_BROKERS.type().code())
                .resourceName("")
                .key("message.max.bytes")
                .value("777"));
    ClusterImage later = Images.withTopic(first, "t", 1, 1);
    LocalImage local = new LocalImage(bus, 1, BrokerConfig.of(Map.of()));
    loop.run(
        () ->
            bus.serve(
                ImageAddresses.METADATA_IMAGE,
                asked -> {
                  bus.announce(
                      ImageAddresses.METADATA_CHANGED, ImageDifference.between(first, later));
                  return bus.delivered(ImageAddresses.METADATA_CHANGED).map(first);
                }));

    loop.run(local::follow);

    assertEquals(later, local.image());
    assertEquals(777, local.config().get(MESSAGE_MAX_BYTES));
  }
}
