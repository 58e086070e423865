package io.gofka.cli.aside;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.aside.SetAsideAdmin;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gofka set-aside}: the set-aside folders of all brokers. */
@Command(
    name = "set-aside",
    description = SetAsideCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {PrintFolder.class, DeleteFolders.class, HelpCommand.class},
    footer = {
      "",
      "A replica that must give up records, as after an unclean election, moves them",
      "to a folder. The exit code is 1 if a broker or a disk can't be asked.",
      "",
      "Examples:",
      "  gofka set-aside --topic orders",
      "  gofka set-aside print FOLDER --json"
    })
public final class SetAsideCommand implements Callable<Integer> {
  public static final String SUMMARY = "List, print and delete records that are set aside.";

  @Mixin private ClientConnection connection;
  @Mixin private FolderChoice choice;

  @Override
  public Integer call() {
    return connection.use(
        kafka -> {
          List<BrokerFolder> folders = choice.all(connection, new SetAsideAdmin(Tools.of(kafka)));
          new Listing<>("folders", folders, FolderText::json).print(connection, this::print);
          return connection.isComplete() ? 0 : 1;
        });
  }

  private void print(List<BrokerFolder> folders, PrintWriter out) {
    if (!folders.isEmpty()) {
      FolderText.printTable(folders, out);
    } else if (connection.isComplete()) {
      out.println("Nothing is set aside.");
    } else {
      out.println("No folder was found, but some brokers or disks can't be asked.");
    }
  }
}
