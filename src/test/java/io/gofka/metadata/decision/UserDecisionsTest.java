package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Scram;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.FirstUsers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.EndedLogins;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.UserRemoval;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.gofka.protocol.message.TokenExpiryCommand;
import io.gofka.protocol.message.UserGroupRecord;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** SCRAM users, first users and delegation tokens. */
class UserDecisionsTest {
  private final UserDecisions users = new UserDecisions(Uuids::random);
  private ClusterImage image = ClusterImage.EMPTY;

  private <R> R apply(Decision<R> decision) {
    var stored = MetadataRecordCodec.decode(MetadataRecordCodec.encode(decision.records()));
    image = ImageUpdate.apply(image, image.metadataOffset() + 1, stored).image();
    return decision.reply();
  }

  private static ScramCredentialUpsertion set(String user, int iterations) {
    return new ScramCredentialUpsertion()
        .name(user)
        .mechanism(Scram.SHA_256.code())
        .iterations(iterations)
        .salt(Unpooled.wrappedBuffer(new byte[8]))
        .saltedPassword(Unpooled.wrappedBuffer(new byte[32]));
  }

  private static ScramCredentialDeletion delete(String user, int mechanism) {
    return new ScramCredentialDeletion().name(user).mechanism((byte) mechanism);
  }

  private List<String> alter(List<ScramCredentialDeletion> gone, ScramCredentialUpsertion... set) {
    var request = new AlterUserScramCredentialsRequest().deletions(gone).upsertions(List.of(set));
    return apply(users.alter(image, request)).results().stream()
        .map(result -> result.user() + " " + ErrorCode.of(result.errorCode()))
        .toList();
  }

  private void startWithFile(String... names) {
    var credentials = Stream.of(names).map(name -> set(name, 4096)).toList();
    var first = new FirstUsers(new AlterUserScramCredentialsRequest().upsertions(credentials));
    apply(users.createFirst(image, first));
  }

  private int iterations(String user) {
    return ScramCredentialImage.of(image, user).get(0).iterations();
  }

  @Test
  void eachUserIsAlteredAsAWholeOrNotAtAll() {
    alter(List.of(), set("both", 4096));

    assertEquals(
        List.of(
            "none RESOURCE_NOT_FOUND",
            "both DUPLICATE_RESOURCE",
            "good NONE",
            "few UNACCEPTABLE_CREDENTIAL",
            "many UNACCEPTABLE_CREDENTIAL",
            " UNACCEPTABLE_CREDENTIAL",
            "twice DUPLICATE_RESOURCE",
            "short UNACCEPTABLE_CREDENTIAL",
            "other UNSUPPORTED_SASL_MECHANISM"),
        alter(
            List.of(delete("none", 1), delete("both", 1)),
            set("both", 5000),
            set("good", 16_384),
            set("few", 4095),
            set("many", 16_385),
            set("", 4096),
            set("twice", 4096),
            set("twice", 4096),
            set("short", 4096),
            set("short", 4096).mechanism(Scram.SHA_512.code()),
            set("other", 4096).mechanism((byte) 0)));
    assertEquals(List.of("both", "good"), ScramCredentialImage.users(image));
    assertEquals(4096, iterations("both"));
  }

  @Test
  void fileCreatesEachUserOnceAndOverwritesNobody() {
    alter(List.of(), set("existing", 5000));
    startWithFile("altered", "deleted", "existing");
    alter(List.of(delete("deleted", 1)), set("altered", 6000));
    assertEquals(
        List.of("deleted UNSUPPORTED_SASL_MECHANISM"), alter(List.of(delete("deleted", 0))));
    image = MetadataSnapshot.decode(9, MetadataSnapshot.encode(image));

    startWithFile("altered", "deleted", "existing", "added");

    assertEquals(List.of("added", "altered", "existing"), ScramCredentialImage.users(image));
    assertEquals(6000, iterations("altered"));
    assertEquals(5000, iterations("existing"));
  }

  @Test
  void secretForUnknownUsersIsMadeOnce() {
    startWithFile("first");
    ScramCredentialImage secret = image.scramCredentials().get(ScramCredentialImage.Key.SECRET);
    alter(List.of(delete("first", 1)), set("second", 4096));

    assertEquals(22, secret.serverKey().length());
    assertEquals(secret, image.scramCredentials().get(ScramCredentialImage.Key.SECRET));
  }

  private void createToken(String id, long nowMs) {
    apply(
        TokenDecisions.create(
            image,
            new DelegationTokenImage(
                id, id, "User:o", "User:q", List.of("User:r"), nowMs, nowMs + 100, nowMs + 500)));
  }

  private long expire(String user, long nowMs, long periodMs) {
    return apply(
            TokenDecisions.setExpiry(
                image,
                new TokenExpiryCommand()
                    .fingerprint("t")
                    .principal(user)
                    .timestampMs(nowMs)
                    .periodMs(periodMs),
                1_000))
        .expiresMs();
  }

  private static ErrorCode error(Runnable refused) {
    return assertThrows(ApiException.class, refused::run).errorCode();
  }

  @Test
  void tokenIsRenewedByThoseItNamesAndWithinItsLifetime() {
    createToken("t", 0);

    assertEquals(250, expire("User:r", 50, 200));
    assertEquals(500, expire("User:o", 249, Long.MAX_VALUE));
    assertEquals(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH, error(() -> expire("User:x", 300, -1)));
    assertEquals(ErrorCode.DELEGATION_TOKEN_EXPIRED, error(() -> expire("User:o", 500, 1)));
    assertEquals(ErrorCode.DELEGATION_TOKEN_NOT_FOUND, error(() -> expire("User:o", 1_500, -1)));
    assertEquals(600, expire("User:q", 600, -1));
    assertEquals(ErrorCode.DELEGATION_TOKEN_NOT_FOUND, error(() -> expire("User:o", 600, 1)));
  }

  @Test
  void newTokenRemovesTheExpiredOnes() {
    createToken("old", 0);
    createToken("young", 1);
    createToken("new", 100);

    assertEquals(Set.of("young", "new"), image.delegationTokens().keySet());
  }

  private void remove(String user, UserRemoval asked) {
    ScramCredentialDeletion deletion = delete(user, Scram.SHA_256.code());
    deletion.unknownTaggedFields(GofkaField.USER_REMOVAL.of(asked));
    assertEquals(List.of(user + " NONE"), alter(List.of(deletion)));
  }

  private void addToken(String id, String owner, String requester) {
    apply(
        TokenDecisions.create(
            image,
            new DelegationTokenImage(
                id, id, "User:" + owner, "User:" + requester, List.of(), 1, 2, 3)));
  }

  @Test
  void removalEndsTokensAndMembershipsButKafkasDeletionEndsNeither() {
    for (String user : List.of("ann", "bob", "cem")) {
      alter(List.of(), set(user, 4096));
      apply(new Decision<>(List.of(new UserGroupRecord().group("team").user(user)), null));
      addToken("of-" + user, user, "admin");
    }
    addToken("by-ann", "job", "ann");

    remove("ann", UserRemoval.LEAVE_GROUPS);
    remove("bob", UserRemoval.KEEP_GROUPS);
    alter(List.of(delete("cem", Scram.SHA_256.code())));

    assertEquals(List.of(), ScramCredentialImage.users(image));
    assertEquals(Set.of("of-cem"), image.delegationTokens().keySet());
    assertEquals(Set.of("bob", "cem"), image.groupsByUser().keySet());
    assertEquals(
        Set.of(
            "all User:ann",
            "tokens User:ann",
            "tokens User:job",
            "all User:bob",
            "tokens User:bob"),
        EndedLogins.in(image).removals().keySet());
  }

  @Test
  void onlyTheLatestRemovalsAreKept() {
    for (int user = 0; user <= UserRemovals.MAX_ENDED_LOGINS; user++) {
      alter(List.of(), set("u" + user, 4096));
      remove("u" + user, UserRemoval.LEAVE_GROUPS);
    }

    assertEquals(UserRemovals.MAX_ENDED_LOGINS, EndedLogins.in(image).removals().size());
    assertFalse(EndedLogins.in(image).removals().containsKey("all User:u0"));
  }
}
