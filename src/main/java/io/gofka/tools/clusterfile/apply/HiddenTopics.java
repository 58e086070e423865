package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;

import io.gofka.client.value.TopicNames;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Tools;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out whether the list of topics is complete for a prefix. A broker silently leaves out the
 * topics that a user may not describe, but refuses such a name if it is asked for, whether or not
 * the topic exists. Only ACLs make names differ in that, so one name for each ACL stands for all.
 */
final class HiddenTopics {
  /** Makes a name that no ACL of its own is likely to have. */
  private static final String PROBE = "any-name-of-this-prefix";

  private HiddenTopics() {}

  /**
   * A name or a pattern that this user may not describe; empty if there is none with this prefix.
   *
   * @param names further names to try
   */
  static Optional<String> find(Tools tools, List<Acl> acls, String prefix, List<String> names) {
    Map<String, String> probes = new TreeMap<>();
    probes.put(probe(prefix), prefix + Acl.ALL);
    names.forEach(name -> probes.put(name, name));
    for (Acl acl : acls) {
      if (acl.type() == Acl.Type.TOPIC && acl.name().startsWith(prefix)) {
        probes.put(
            acl.isPrefix() ? probe(acl.name()) : acl.name(),
            acl.name() + (acl.isPrefix() ? Acl.ALL : ""));
      }
    }
    probes
        .keySet()
        .removeIf(name -> !name.matches("[a-zA-Z0-9._-]{1," + TopicNames.MAX_LENGTH + "}"));
    if (probes.isEmpty()) {
      return Optional.empty();
    }
    Map<String, ErrorCode> errors = await(tools.topicChecks().lookUp(probes.keySet())).errors();
    return probes.keySet().stream()
        .filter(name -> errors.get(name) == ErrorCode.TOPIC_AUTHORIZATION_FAILED)
        .map(probes::get)
        .findFirst();
  }

  private static String probe(String prefix) {
    String name = prefix + PROBE;
    return name.substring(0, Math.min(name.length(), TopicNames.MAX_LENGTH));
  }
}
