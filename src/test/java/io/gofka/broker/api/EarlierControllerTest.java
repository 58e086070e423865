package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.acl.AclAuthorizer;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The scripted cluster runs an earlier release, whose controller would store these restrictions and
 * ignore them.
 */
class EarlierControllerTest {
  private static final String FORWARDED = ScriptedCluster.REASON;
  private static final String TOO_OLD = "upgrade or remove them first: n1, n2, n3, n4";

  private final ScriptedCluster cluster = new ScriptedCluster();

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @SuppressWarnings("unchecked") // The registry binds each key to a handler of its requests.
  private void assertAnswerHas(String words, ApiKey api, String request) throws Exception {
    var apis =
        ControllerApis.create(
            cluster.context.withAuthorizer(new AclAuthorizer(Set.of(Principal.ANONYMOUS), false)));
    ApiMessage response =
        cluster.ask(
            (ApiHandler<ApiMessage>) apis.handler(api).orElseThrow(),
            MessageText.request(api, MessageText.tree(request)),
            api.highestVersion(),
            api::readResponse);
    String text = MessageText.write(response, List.of());
    assertTrue(text.contains(words), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gofka.topic.policy.max.partitions|" + TOO_OLD,
        "max.decompressed.message.bytes|" + TOO_OLD,
        "log.remote.copy.lag.ms|doesn't delay the upload",
        "log.retention.ms|" + FORWARDED
      })
  void settingIsForwardedOnlyIfItWillBeFollowed(String name, String words) throws Exception {
    cluster.refuse(Commands.ALTER_CONFIGS, ErrorCode.REQUEST_TIMED_OUT);
    cluster.refuse(Commands.INCREMENTAL_ALTER_CONFIGS, ErrorCode.REQUEST_TIMED_OUT);
    String request = "resources: [{resourceType: 4, configs: [{name: " + name + ", value: '9'}]}]";

    assertAnswerHas(words, ApiKey.ALTER_CONFIGS, request);
    assertAnswerHas(words, ApiKey.INCREMENTAL_ALTER_CONFIGS, request);
  }

  @Test
  void ruleCanBeDeleted() throws Exception {
    cluster.refuse(Commands.INCREMENTAL_ALTER_CONFIGS, ErrorCode.REQUEST_TIMED_OUT);

    assertAnswerHas(
        FORWARDED,
        ApiKey.INCREMENTAL_ALTER_CONFIGS,
        "resources: [{resourceType: 4, configs: [{name: gofka.topic.policy.max.partitions, configOperation: 1}]}]");
  }

  @Test
  void aclForAUserGroupIsNotForwarded() throws Exception {
    cluster.refuse(Commands.CREATE_ACLS, ErrorCode.REQUEST_TIMED_OUT);

    assertAnswerHas(TOO_OLD, ApiKey.CREATE_ACLS, "creations: [{principal: 'Group:shop'}]");
  }

  @Test
  void aclForASubnetIsNotForwarded() throws Exception {
    cluster.refuse(Commands.CREATE_ACLS, ErrorCode.REQUEST_TIMED_OUT);

    assertAnswerHas(TOO_OLD, ApiKey.CREATE_ACLS, "creations: [{host: 10.0.0.0/8}]");
    assertAnswerHas(FORWARDED, ApiKey.CREATE_ACLS, "creations: [{host: 10.0.0.1}]");
  }
}
