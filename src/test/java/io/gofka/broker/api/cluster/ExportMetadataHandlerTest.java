package io.gofka.broker.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.network.RelayedRequest;
import io.gofka.broker.network.RequestRelay;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.quota.RequestQuota;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.ExportMetadataRequest;
import io.gofka.protocol.message.ExportMetadataResponse;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.support.TestLoop;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Who gets an export. The clients' addresses are only values; no connection is opened. */
class ExportMetadataHandlerTest {
  private static final String REMOTE = "192.0.2.1";
  private static final MetadataRecord USER =
      ToRecord.credential(
          new ScramCredentialImage(
              new ScramCredentialImage.Key("shop", (byte) 1), "AA==", "AA==", "AA==", 4096));

  private static final Authorizer PERMITTING =
      new Authorizer() {
        @Override
        public boolean may(
            Principal user, InetAddress host, Operation operation, ResourceType type, String name) {
          return true;
        }

        @Override
        public boolean maySomewhere(
            Principal user, InetAddress host, Operation operation, ResourceType type) {
          return true;
        }
      };

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private BrokerConfig config = BrokerConfig.DEFAULTS;

  private static MetadataRecord mirror(Map<String, String> properties) {
    return ToRecord.mirror(
        new MirrorImage(
            "east", "127.0.0.1:1", "source", ".*", "", ".*", Set.of(), properties, false, 0, 1));
  }

  private ExportMetadataHandler handler(Authorizer authorizer, MetadataRecord... records) {
    ClusterImage image = Images.apply(ClusterImage.EMPTY, records);
    return new ExportMetadataHandler(
        new BrokerContext(vertx, bus, 1, new LogShards(1), () -> image, () -> config)
            .withAuthorizer(authorizer));
  }

  private static ExportMetadataResponse ask(ExportMetadataHandler handler, String host)
      throws Exception {
    var address = new InetSocketAddress(InetAddress.getByName(host), 1);
    var connection = new RequestContext.Connection(1, "PLAINTEXT", address, address);
    var client = new RequestContext((short) 0, "test", connection, Principal.ANONYMOUS);
    var request = new ExportMetadataRequest();
    try {
      Reply reply = TestLoop.await(handler.handle(request, client));
      return (ExportMetadataResponse) ((Reply.Response) reply).message();
    } catch (ApiException refused) {
      return (ExportMetadataResponse) handler.errorResponse(request, refused);
    }
  }

  private static ExportMetadataResponse relay(ExportMetadataHandler handler) throws Exception {
    var apis = new ApiRegistry();
    apis.register(ApiKey.EXPORT_METADATA, handler);
    // Key, version, correlation id, an empty client id, and no tagged fields in header and body.
    Buffer frame =
        Buffer.buffer().appendShort(ApiKey.EXPORT_METADATA.id()).appendBytes(new byte[10]);
    var request =
        new RelayedRequest(
            Principal.ANONYMOUS, InetAddress.getLoopbackAddress(), "PLAINTEXT", frame);
    Buffer answer =
        TestLoop.await(new RequestRelay(apis, RequestQuota.UNLIMITED).answer(request.bytes()));
    int headerBytes = Integer.BYTES + 1;
    return Wire.readFully(
        Unpooled.wrappedBuffer(answer.getBytes(headerBytes, answer.length())),
        (short) 0,
        ExportMetadataResponse::read);
  }

  private static void assertExported(ExportMetadataResponse answer) {
    assertEquals(ErrorCode.NONE.code(), answer.errorCode(), answer.errorMessage());
    byte[] file = ByteBufUtil.getBytes(answer.content());
    assertTrue(RecoveryFiles.export("answer", file).image().metadataOffset() >= 0);
  }

  private static void assertRefused(ExportMetadataResponse answer, String secrets) {
    assertEquals(ErrorCode.POLICY_VIOLATION.code(), answer.errorCode());
    assertEquals(0, answer.content().readableBytes());
    for (String part : List.of(secrets, "loopback", "authorizer.class.name")) {
      assertTrue(answer.errorMessage().contains(part), answer.errorMessage());
    }
  }

  @Test
  void withoutAnAuthorizerCredentialsGoOnlyToALoopbackAddress() throws Exception {
    var handler = handler(Authorizer.ALLOW_ALL, USER);

    assertRefused(ask(handler, REMOTE), "SCRAM credentials");
    assertExported(ask(handler, "127.0.0.1"));
    assertExported(ask(handler, "::1"));
  }

  @Test
  void withoutAnAuthorizerAMirrorsPasswordGoesOnlyToALoopbackAddress() throws Exception {
    var handler = handler(Authorizer.ALLOW_ALL, mirror(Map.of("ssl.key.password", "secret")));

    assertRefused(ask(handler, REMOTE), "mirror");
    assertExported(ask(handler, "127.0.0.1"));
  }

  @Test
  void relayedRequestFromALoopbackAddressGetsNoSecrets() throws Exception {
    assertRefused(relay(handler(Authorizer.ALLOW_ALL, USER)), "SCRAM credentials");
  }

  @Test
  void metadataWithoutSecretsGoesToEveryClient() throws Exception {
    var handler =
        handler(
            Authorizer.ALLOW_ALL,
            mirror(Map.of()),
            ToRecord.credential(ScramCredentialImage.firstUser("deleted")));

    assertExported(ask(handler, REMOTE));
    assertExported(relay(handler));
  }

  @Test
  void withAnAuthorizerThePermissionAloneDecides() throws Exception {
    var handler = handler(PERMITTING, USER);

    assertExported(ask(handler, REMOTE));
    assertExported(relay(handler));
  }

  @Test
  void listenerBehindAProxyGivesNoSecretsUnlessTheSettingNamesIt() throws Exception {
    var handler = handler(Authorizer.ALLOW_ALL, USER);
    var settings = new HashMap<>(Map.of("advertised.listeners", "PLAINTEXT://" + REMOTE + ":1"));
    config = BrokerConfig.of(settings);
    assertRefused(ask(handler, "127.0.0.1"), "PLAINTEXT may come through a proxy");
    assertExported(ask(handler(PERMITTING, USER), "127.0.0.1"));

    settings.put("gofka.metadata.export.listeners", "plaintext");
    config = BrokerConfig.of(settings);
    assertExported(ask(handler, "127.0.0.1"));
    assertRefused(ask(handler, REMOTE), "SCRAM credentials");
  }

  @Test
  void listenerAtAllAddressesGivesSecretsUnlessTheSettingLeavesItOut() throws Exception {
    var handler = handler(Authorizer.ALLOW_ALL, USER);
    var settings =
        new HashMap<>(
            Map.of(
                "listeners",
                "PLAINTEXT://:1",
                "advertised.listeners",
                "PLAINTEXT://" + REMOTE + ":1"));
    config = BrokerConfig.of(settings);
    assertExported(ask(handler, "127.0.0.1"));

    settings.put("gofka.metadata.export.listeners", "");
    config = BrokerConfig.of(settings);
    assertRefused(ask(handler, "127.0.0.1"), "gofka.metadata.export.listeners");
  }

  @Test
  void alteredListenersDoNotMakeAProxysPortLocal() throws Exception {
    config =
        BrokerConfig.of(
                Map.of(
                    "listeners", "OUTSIDE://127.0.0.1:1,PLAINTEXT://127.0.0.1:2",
                    "listener.security.protocol.map", "OUTSIDE:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                    "gofka.metadata.export.listeners", "PLAINTEXT"))
            .withDynamic(Map.of(), Map.of("listeners", "PLAINTEXT://127.0.0.1:1"));

    assertRefused(ask(handler(Authorizer.ALLOW_ALL, USER), "127.0.0.1"), "listener OUTSIDE");
  }
}
