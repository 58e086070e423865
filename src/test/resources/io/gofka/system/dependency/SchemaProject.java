import io.gofka.testing.GofkaCluster;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Has nothing but the jar for tests, and registers schemas. In them, ' stands for ". */
class SchemaProject {
  private static String registry;

  public static void main(String[] args) throws Exception {
    try (GofkaCluster cluster = GofkaCluster.start()) {
      registry = cluster.registryUrl();
      evolve(
          "AVRO",
          "{'type':'record','name':'Order','fields':[{'name':'cents','type':'%s'}]}",
          "int", "long", "string", "money");
      evolve(
          "PROTOBUF",
          "syntax = 'proto3'; import 'google/protobuf/timestamp.proto';"
              + " message Order { %s cents = 1; google.protobuf.Timestamp at = 2; reserved 5 to 9; }",
          "int32", "int64", "string", "Money");
      evolve(
          "JSON",
          "{'type':'object','properties':{'cents':{'type':'%s'}}}",
          "integer", "number", "string", "money");

      List<Integer> drafts = new ArrayList<>();
      for (String draft : List.of("-04", "-06", "-07", "/2019-09", "/2020-12")) {
        String id = (draft.startsWith("-") ? "http" : "https") + "://json-schema.org/draft" + draft;
        String end = draft.startsWith("-") ? "/schema#" : "/schema";
        drafts.add(register("draft" + drafts.size(), "JSON", "{'$schema':'" + id + end + "'}"));
      }
      System.out.println("drafts of JSON Schema: " + drafts);
    }
  }

  private static void evolve(String language, String schema, String... types) throws Exception {
    List<Integer> answers = new ArrayList<>();
    for (String type : types) {
      answers.add(register(language, language, schema.formatted(type)));
    }
    System.out.println(
        language + ": first %s, compatible %s, incompatible %s, invalid %s".formatted(answers.toArray()));
  }

  private static int register(String subject, String language, String schema) throws Exception {
    String body = "{'schemaType':'" + language + "','schema':'" + schema.replace("'", "\\'") + "'}";
    var request =
        (HttpURLConnection)
            URI.create(registry + "/subjects/" + subject + "/versions").toURL().openConnection();
    request.setRequestProperty("Content-Type", "application/json");
    request.setDoOutput(true);
    request.getOutputStream().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    return request.getResponseCode();
  }
}
