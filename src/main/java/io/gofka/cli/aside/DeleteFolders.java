package io.gofka.cli.aside;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.Bytes;
import io.gofka.client.Plan;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.aside.SetAsideAdmin;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka set-aside delete}. */
@Command(
    name = "delete",
    description = "Delete set-aside folders with their records. Asks first.",
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  gofka set-aside delete FOLDER",
      "  gofka set-aside delete --all --topic orders"
    })
final class DeleteFolders implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private FolderChoice choice;
  @Mixin private PlanOptions plan;

  @Parameters(
      paramLabel = "FOLDER",
      arity = "0..*",
      description = "Names that 'gofka set-aside' lists.")
  private List<String> names = List.of();

  @Option(names = "--all", description = "All folders, or all of --topic and --broker.")
  private boolean all;

  private record Deletion(SetAsideAdmin admin, BrokerFolder folder) implements Plan {
    @Override
    public Uni<Void> apply() {
      return admin.delete(folder);
    }

    @Override
    public String toString() {
      return "deletes %s on broker %s (%s, offsets: %s)%s"
          .formatted(
              folder.listed().folder(),
              folder.brokerId(),
              Bytes.text(folder.listed().sizeBytes()),
              FolderText.offsets(folder.listed()),
              folder.isKept()
                  ? ", which may have the last copy of committed records"
                  : ", which the broker keeps in case other replicas fail");
    }
  }

  @Override
  public Integer call() {
    if (all != names.isEmpty()) {
      throw connection.mistake("Give either the names of folders, or --all");
    }
    return connection.use(kafka -> delete(new SetAsideAdmin(Tools.of(kafka))));
  }

  private int delete(SetAsideAdmin admin) {
    List<BrokerFolder> folders =
        all ? choice.all(connection, admin) : choice.named(connection, admin, names);
    if (all && !connection.isComplete()) {
      throw new ApiException(
          ErrorCode.BROKER_NOT_AVAILABLE,
          "nothing is deleted, because some brokers or disks can't be asked; name the folders, or add --broker");
    }
    if (folders.isEmpty()) {
      connection.print(
          "Nothing is set aside.", new JsonObject().put("plan", List.of()).put("done", 0));
      return 0;
    }
    return plan.carryOut(connection, folders.stream().map(it -> new Deletion(admin, it)).toList());
  }
}
