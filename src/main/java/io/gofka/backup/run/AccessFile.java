package io.gofka.backup.run;

import static io.gofka.tools.clusterfile.Problem.NO_LINE;

import io.gofka.common.ApiException;
import io.gofka.common.Principal;
import io.gofka.metadata.decision.AclDecisions;
import io.gofka.metadata.decision.QuotaDecisions;
import io.gofka.platform.config.GroupConfigs;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclAdmin;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.Settings;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import io.gofka.tools.clusterfile.format.ClusterFileWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Makes a point's cluster file of what could be read. Without I/O.
 *
 * <p>{@code gofka apply} refuses a whole file for one mistake. So an entry is left out, and named,
 * if Gofka would refuse it or would read it back differently. The file owns nothing, so applying it
 * deletes no resource that it lacks.
 */
final class AccessFile {
  private static final int MAX_NAMED = 5;
  private static final Map<Kind, String> NOUNS =
      Map.of(
          Kind.GROUPS, "groups' settings",
          Kind.USER_GROUPS, "user groups",
          Kind.ACLS, "ACLs",
          Kind.QUOTAS, "quotas");

  private record Entry(Kind kind, String text, Consumer<ClusterFile> addTo) {}

  private final List<Entry> entries = new ArrayList<>();
  private final List<Acl> acls = new ArrayList<>();
  private final Set<String> quotaNames = new HashSet<>();
  private final Map<Kind, String> unreadable = new EnumMap<>(Kind.class);
  private final Map<Kind, List<String>> leftOut = new EnumMap<>(Kind.class);

  void onUnreadable(Kind kind, String reason) {
    unreadable.put(kind, reason);
  }

  void leaveOut(Kind kind, String what, String reason) {
    leftOut.computeIfAbsent(kind, any -> new ArrayList<>()).add(what + " (" + reason + ")");
  }

  void addGroup(String name, Map<String, String> settings) {
    Map<String, String> kept = new TreeMap<>();
    settings.forEach(
        (key, value) ->
            GroupConfigs.KEYS.validate(Map.of(key, value)).stream()
                .findFirst()
                .ifPresentOrElse(
                    error ->
                        leaveOut(
                            Kind.GROUPS, key + "=" + value + " of group " + name, error.message()),
                    () -> kept.put(key, value)));
    if (!kept.isEmpty()) {
      entries.add(
          new Entry(
              Kind.GROUPS, "group " + name, file -> file.groups().put(name, Settings.of(kept))));
    }
  }

  void addUserGroup(String name, List<String> members) {
    var group = new ClusterFile.UserGroup(NO_LINE, members.stream().sorted().toList());
    entries.add(new Entry(Kind.USER_GROUPS, name, file -> file.userGroups().put(name, group)));
  }

  void addAcl(Acl acl) {
    acls.add(acl);
    refusal(() -> AclDecisions.check(AclAdmin.creation(acl)))
        .ifPresentOrElse(
            reason -> leaveOut(Kind.ACLS, acl.text(), reason),
            () ->
                entries.add(
                    new Entry(Kind.ACLS, acl.text(), file -> file.acls().put(acl, NO_LINE))));
  }

  void addQuota(Quota quota) {
    String name = Quota.text(quota.entity());
    boolean isNew = quotaNames.add(name);
    Map<String, String> kept = new TreeMap<>();
    quota
        .limits()
        .forEach(
            (key, value) ->
                refusal(() -> QuotaDecisions.check(quota.entity(), key, value))
                    .or(() -> Optional.of("another quota has the same text").filter(any -> !isNew))
                    .ifPresentOrElse(
                        reason -> leaveOut(Kind.QUOTAS, key + "=" + value + " for " + name, reason),
                        () ->
                            kept.put(
                                key,
                                BigDecimal.valueOf(value).stripTrailingZeros().toPlainString())));
    if (!kept.isEmpty()) {
      var limits = new ClusterFile.Limits(quota.entity(), Settings.of(kept));
      entries.add(new Entry(Kind.QUOTAS, name, file -> file.quotas().put(name, limits)));
    }
  }

  private static Optional<String> refusal(Runnable check) {
    try {
      check.run();
      return Optional.empty();
    } catch (ApiException refused) {
      return Optional.of(refused.getMessage());
    }
  }

  /** Call it once. */
  SavedAccess finish() {
    ClusterFile file = fileOf(writable(entries));
    withholdPermissions(file);
    String comments =
        sentences(Integer.MAX_VALUE, "\n").stream()
            .flatMap(String::lines)
            .map(line -> "# " + line + "\n")
            .collect(Collectors.joining());
    return new SavedAccess(
        unreadable.size() == NOUNS.size() ? "" : comments + ClusterFileWriter.yaml(file),
        sentences(MAX_NAMED, " "));
  }

  /** Halves the entries until it has found each entry that isn't read back as it was written. */
  private List<Entry> writable(List<Entry> some) {
    if (some.isEmpty() || isReadBack(fileOf(some))) {
      return some;
    }
    if (some.size() == 1) {
      leaveOut(some.get(0).kind, some.get(0).text, "a cluster file can't express it");
      return List.of();
    }
    List<Entry> rest = new ArrayList<>(writable(some.subList(0, some.size() / 2)));
    rest.addAll(writable(some.subList(some.size() / 2, some.size())));
    return rest;
  }

  private static ClusterFile fileOf(List<Entry> some) {
    ClusterFile file = ClusterFile.owning(Ownership.NOTHING);
    some.forEach(entry -> entry.addTo.accept(file));
    return file;
  }

  private static boolean isReadBack(ClusterFile file) {
    try {
      return names(file)
          .equals(names(ClusterFileReader.read(Path.of("backup"), ClusterFileWriter.yaml(file))));
    } catch (ClusterFileException mistake) {
      return false;
    }
  }

  private static List<Object> names(ClusterFile file) {
    return List.of(
        file.groups().keySet(),
        file.userGroups().keySet(),
        file.userGroups().values().stream().map(ClusterFile.UserGroup::members).toList(),
        file.acls().keySet(),
        file.quotas().values().stream().map(ClusterFile.Limits::entity).toList());
  }

  /** Leaves out each ACL that allows what a lost ACL, or an ACL of a lost user group, denies. */
  private void withholdPermissions(ClusterFile file) {
    boolean lacksUserGroups =
        unreadable.containsKey(Kind.USER_GROUPS) || leftOut.containsKey(Kind.USER_GROUPS);
    for (Acl deny : acls) {
      boolean isLost =
          !file.acls().containsKey(deny)
              || (lacksUserGroups
                  && deny.isForUserGroup()
                  && !file.userGroups().containsKey(Principal.parse(deny.principal()).name()));
      if (!deny.allows() && isLost) {
        for (Acl allow : List.copyOf(file.acls().keySet())) {
          if (AclOverlap.mayOverrule(deny, allow)) {
            file.acls().remove(allow);
            leaveOut(Kind.ACLS, allow.text(), "it would allow too much without " + deny.text());
          }
        }
      }
    }
  }

  private List<String> sentences(int maxNamed, String separator) {
    List<String> sentences = new ArrayList<>();
    unreadable.forEach(
        (kind, reason) ->
            sentences.add("The " + NOUNS.get(kind) + " are not saved: " + ascii(reason)));
    leftOut.forEach(
        (kind, all) ->
            sentences.add(
                "These "
                    + NOUNS.get(kind)
                    + " are not saved:"
                    + separator
                    + all.stream()
                        .limit(maxNamed)
                        .map(AccessFile::ascii)
                        .collect(Collectors.joining(";" + separator))
                    + (all.size() > maxNamed ? "; the cluster file's comments name the rest." : ".")
                    + (kind == Kind.ACLS
                        ? separator
                            + "With allow.everyone.if.no.acl.found, a resource without ACLs is open to all users."
                        : "")));
    return sentences;
  }

  /** A line break in a name must not end a comment of the file. */
  private static String ascii(String text) {
    return text.chars()
        .mapToObj(
            it ->
                it < ' ' || it > '~'
                    ? "\\u" + HexFormat.of().toHexDigits((char) it)
                    : Character.toString(it))
        .collect(Collectors.joining());
  }
}
