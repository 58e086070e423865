package io.gofka.metadata.decision;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Scram;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.FirstUsers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.UserRemoval;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.gofka.protocol.message.AlterUserScramCredentialsResponse;
import io.gofka.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ScramCredentialRemovalRecord;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Decisions about the SCRAM credentials of users (KIP-554). */
final class UserDecisions {
  private static final int MAX_SALT_BYTES = 1024;

  private final Supplier<UUID> randomIds;

  /**
   * @param randomIds must not be predictable
   */
  UserDecisions(Supplier<UUID> randomIds) {
    this.randomIds = randomIds;
  }

  /**
   * All changes of one user are made, or none. Unlike Kafka's controller, this one accepts changes
   * of both mechanisms of a user in one request.
   */
  Decision<AlterUserScramCredentialsResponse> alter(
      ClusterImage image, AlterUserScramCredentialsRequest request) {
    RequestLimits.check((long) request.deletions().size() + request.upsertions().size());
    Map<String, List<ScramCredentialDeletion>> deletions =
        request.deletions().stream()
            .collect(groupingBy(ScramCredentialDeletion::name, LinkedHashMap::new, toList()));
    Map<String, List<ScramCredentialUpsertion>> upsertions = upsertionsByUser(request);
    Set<String> users = new LinkedHashSet<>(deletions.keySet());
    users.addAll(upsertions.keySet());
    List<MetadataRecord> records = new ArrayList<>();
    List<AlterUserScramCredentialsResult> results = new ArrayList<>();
    UserRemovals removals = new UserRemovals(image);
    for (String user : users) {
      var result = new AlterUserScramCredentialsResult().user(user).errorMessage(null);
      try {
        List<ScramCredentialDeletion> deleted = deletions.getOrDefault(user, List.of());
        List<MetadataRecord> changes =
            changes(image, deleted, upsertions.getOrDefault(user, List.of()));
        Optional<UserRemoval> removal =
            deleted.stream()
                .flatMap(it -> GofkaField.USER_REMOVAL.in(it.unknownTaggedFields()).stream())
                .findFirst();
        if (removal.isPresent()) {
          removals.remove(user, removal.get());
          result.unknownTaggedFields(GofkaField.IS_REMOVAL_COMPLETE.of(true));
        } else {
          records.addAll(changes);
        }
      } catch (ApiException refused) {
        result.errorCode(refused.errorCode().code()).errorMessage(refused.getMessage());
      }
      results.add(result);
    }
    records.addAll(removals.records());
    return new Decision<>(
        withSecret(image, records), new AlterUserScramCredentialsResponse().results(results));
  }

  /**
   * Creates the users that no configuration file has named before and that don't exist. So a user
   * that was altered or deleted stays that way, although the file still has the first password.
   */
  Decision<Void> createFirst(ClusterImage image, FirstUsers first) {
    RequestLimits.check(first.credentials().upsertions().size());
    List<MetadataRecord> records = new ArrayList<>();
    upsertionsByUser(first.credentials())
        .forEach(
            (user, credentials) -> {
              if (!image
                  .scramCredentials()
                  .containsKey(ScramCredentialImage.Key.ofFirstUser(user))) {
                if (ScramCredentialImage.of(image, user).isEmpty()) {
                  records.addAll(changes(image, List.of(), credentials));
                }
                records.add(ToRecord.credential(ScramCredentialImage.firstUser(user)));
              }
            });
    return new Decision<>(withSecret(image, records), null);
  }

  private static Map<String, List<ScramCredentialUpsertion>> upsertionsByUser(
      AlterUserScramCredentialsRequest request) {
    return request.upsertions().stream()
        .collect(groupingBy(ScramCredentialUpsertion::name, LinkedHashMap::new, toList()));
  }

  private List<MetadataRecord> withSecret(ClusterImage image, List<MetadataRecord> records) {
    if (!records.isEmpty()
        && !image.scramCredentials().containsKey(ScramCredentialImage.Key.SECRET)) {
      String secret = Uuids.toBase64(randomIds.get());
      records.add(ToRecord.credential(ScramCredentialImage.secret(secret)));
    }
    return records;
  }

  /** The records for one user. */
  private static List<MetadataRecord> changes(
      ClusterImage image,
      List<ScramCredentialDeletion> deletions,
      List<ScramCredentialUpsertion> upsertions) {

    Set<Scram> seen = EnumSet.noneOf(Scram.class);
    List<MetadataRecord> records = new ArrayList<>();
    for (ScramCredentialDeletion deletion : deletions) {
      Scram scram = mechanism(deletion.name(), deletion.mechanism(), seen);
      ScramCredentialImage.Key key = new ScramCredentialImage.Key(deletion.name(), scram.code());
      if (!image.scramCredentials().containsKey(key)) {
        throw new ApiException(
            ErrorCode.RESOURCE_NOT_FOUND,
            "Attempt to delete a user credential that does not exist: the user has no credential for "
                + scram.mechanism());
      }
      records.add(new ScramCredentialRemovalRecord().user(key.user()).mechanism(key.mechanism()));
    }
    if (!deletions.isEmpty() && !upsertions.isEmpty()) {
      throw alteredTwice();
    }
    for (ScramCredentialUpsertion upsertion : upsertions) {
      Scram scram = mechanism(upsertion.name(), upsertion.mechanism(), seen);
      records.add(ToRecord.credential(credential(scram, upsertion)));
    }
    if (!upsertions.isEmpty()) {
      for (ScramCredentialImage other : ScramCredentialImage.of(image, upsertions.get(0).name())) {
        if (!seen.contains(Scram.of(other.key().mechanism()).orElseThrow())) {
          records.add(ToRecord.credential(other).older(true));
        }
      }
    }
    return records;
  }

  private static Scram mechanism(String user, byte code, Set<Scram> seen) {
    if (user.isEmpty()) {
      throw unacceptable("Username must not be empty");
    }
    Scram scram =
        Scram.of(code)
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.UNSUPPORTED_SASL_MECHANISM, "unknown SCRAM mechanism " + code));
    if (!seen.add(scram)) {
      throw alteredTwice();
    }
    return scram;
  }

  private static ScramCredentialImage credential(Scram scram, ScramCredentialUpsertion asked) {
    if (asked.iterations() < Scram.MIN_ITERATIONS || asked.iterations() > Scram.MAX_ITERATIONS) {
      throw unacceptable(
          (asked.iterations() < Scram.MIN_ITERATIONS ? "Too few" : "Too many")
              + " iterations: they must be from "
              + Scram.MIN_ITERATIONS
              + " to "
              + Scram.MAX_ITERATIONS
              + ", not "
              + asked.iterations());
    }
    if (!asked.salt().isReadable() || asked.salt().readableBytes() > MAX_SALT_BYTES) {
      throw unacceptable("the salt must have 1 to " + MAX_SALT_BYTES + " bytes");
    }
    if (asked.saltedPassword().readableBytes() != scram.keyBytes()) {
      throw unacceptable(
          "a salted password of " + scram.mechanism() + " has " + scram.keyBytes() + " bytes");
    }
    byte[] salted = ByteBufUtil.getBytes(asked.saltedPassword());
    Base64.Encoder base64 = Base64.getEncoder();
    return new ScramCredentialImage(
        new ScramCredentialImage.Key(asked.name(), scram.code()),
        base64.encodeToString(ByteBufUtil.getBytes(asked.salt())),
        base64.encodeToString(scram.storedKey(salted)),
        base64.encodeToString(scram.serverKey(salted)),
        asked.iterations());
  }

  private static ApiException alteredTwice() {
    return new ApiException(
        ErrorCode.DUPLICATE_RESOURCE,
        "A user credential cannot be altered twice in the same request, and a request can't both set and delete a user's credentials");
  }

  private static ApiException unacceptable(String why) {
    return new ApiException(ErrorCode.UNACCEPTABLE_CREDENTIAL, why);
  }
}
