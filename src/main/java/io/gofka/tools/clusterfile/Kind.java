package io.gofka.tools.clusterfile;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The kinds of resources in a cluster file. Each kind is a section of the file. */
public enum Kind {
  TOPICS("topic"),
  GROUPS("group"),
  USERS("user"),
  USER_GROUPS("user group"),
  ACLS("ACL"),
  QUOTAS("quota"),
  SCHEMAS("subject"),
  CONNECTORS("connector");

  private final String noun;

  Kind(String noun) {
    this.noun = noun;
  }

  public String section() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** What one resource of this kind is called. */
  public String noun() {
    return noun;
  }

  public static List<String> sections() {
    return Arrays.stream(values()).map(Kind::section).toList();
  }
}
