package io.gofka.broker.api.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.MessageText;
import io.gofka.common.Scram;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorRequest.AlterMirrorConfig;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdminRequestsTest {
  @Test
  void changesOfUsersNameTheMechanism() {
    var request =
        new AlterUserScramCredentialsRequest()
            .upsertions(
                List.of(new ScramCredentialUpsertion().name("ann").mechanism(Scram.SHA_256.code())))
            .deletions(
                List.of(
                    new ScramCredentialDeletion().name("bob").mechanism(Scram.SHA_512.code()),
                    new ScramCredentialDeletion().name("eve").mechanism((byte) 9)));

    assertEquals(
        Optional.of(
            "set ann (SCRAM-SHA-256), delete bob (SCRAM-SHA-512), delete eve (unknown mechanism)"),
        AdminRequests.target(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, request));
  }

  @Test
  void changesOfMirrorsShowNoSecret() {
    var secret = new AlterMirrorConfig().key("k").value(Unpooled.copiedBuffer("hush", UTF_8));
    var request = new AlterMirrorRequest().name("old").source("a:1,me:hush@b:2").acls((byte) 1);
    assertEquals(
        Optional.of("old (CREATE, source a:1, invalid, login, with ACLs)"),
        AdminRequests.target(ApiKey.ALTER_MIRROR, request.clientProperties(List.of(secret))));
  }

  @Test
  void restoreNamesItsSourceAndTheListIsNoChange() throws Exception {
    ApiKey key = ApiKey.RESTORE_TOPIC;
    var request = MessageText.tree("{source: c/t-1, name: u, configs: [{key: k, value: hush}]}");
    assertEquals(
        Optional.of("c/t-1 as u (k)"),
        AdminRequests.target(key, MessageText.request(key, request)));
    assertEquals(
        Optional.empty(),
        AdminRequests.target(key, MessageText.request(key, MessageText.tree("{}"))));
  }

  @Test
  void changesOfShareGroupOffsetsNameTheGroupAndWhatIsChanged() throws Exception {
    var request =
        MessageText.tree(
            "{groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 1, startOffset: 7}]}]}");
    ApiKey alter = ApiKey.ALTER_SHARE_GROUP_OFFSETS;
    assertEquals(
        Optional.of("g (t (1 to 7))"),
        AdminRequests.target(alter, MessageText.request(alter, request)));

    request = MessageText.tree("{groupId: g, topics: [{topicName: t}, {topicName: u}]}");
    ApiKey delete = ApiKey.DELETE_SHARE_GROUP_OFFSETS;
    assertEquals(
        Optional.of("g (t, u)"),
        AdminRequests.target(delete, MessageText.request(delete, request)));
  }
}
