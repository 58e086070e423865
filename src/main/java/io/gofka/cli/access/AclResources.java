package io.gofka.cli.access;

import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWords.Resource;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that name the resources of ACLs. */
final class AclResources {
  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "A topic. In any resource's name, 'orders*' is a prefix and '*' matches all.")
  private List<String> topics = List.of();

  @Option(names = "--group", paramLabel = "GROUP", description = "A group of consumers.")
  private List<String> groups = List.of();

  @Option(names = "--transactional-id", paramLabel = "ID", description = "A transactional id.")
  private List<String> transactionalIds = List.of();

  @Option(names = "--cluster", description = "The cluster itself.")
  private boolean cluster;

  @Option(names = "--delegation-token", paramLabel = "ID", description = "A delegation token.")
  private List<String> tokens = List.of();

  @Option(
      names = "--user-principal",
      paramLabel = "PRINCIPAL",
      description = "The owner of delegation tokens, such as User:ann.")
  private List<String> owners = List.of();

  List<Resource> all() {
    List<Resource> all = new ArrayList<>();
    topics.forEach(name -> all.add(Resource.of(Acl.Type.TOPIC, name)));
    groups.forEach(name -> all.add(Resource.of(Acl.Type.GROUP, name)));
    transactionalIds.forEach(name -> all.add(Resource.of(Acl.Type.TRANSACTIONAL_ID, name)));
    tokens.forEach(name -> all.add(Resource.of(Acl.Type.DELEGATION_TOKEN, name)));
    owners.forEach(name -> all.add(Resource.of(Acl.Type.USER, name)));
    if (cluster) {
      all.add(Resource.CLUSTER);
    }
    return all;
  }
}
