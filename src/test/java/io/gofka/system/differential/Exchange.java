package io.gofka.system.differential;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A request and its answer, as {@link MessageTrees} writes them.
 *
 * @param expected see {@link Session#expect}
 */
record Exchange(
    ApiKeys api,
    int version,
    String user,
    int node,
    JsonNode request,
    JsonNode answer,
    Set<String> expected) {
  private static final Pattern READING_API =
      Pattern.compile(".*Describe.*|List.*|Metadata|Fetch|OffsetF.*|ApiVersions|FindCoordinator");

  static boolean onlyReads(ApiKeys api) {
    return READING_API.matcher(api.name).matches();
  }

  String apiAndVersion() {
    return api.name + " v" + version;
  }

  String describeRequest() {
    return "%s by %s to node %d: %s".formatted(apiAndVersion(), user, node, brief(request));
  }

  static String brief(JsonNode tree) {
    String text =
        tree.isMissingNode() ? "absent" : tree.toString().replace("\"\"", "''").replace("\"", "");
    return text.length() > 1_500 ? text.substring(0, 1_500) + "…" : text;
  }
}
