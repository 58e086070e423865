package io.gofka.cli.aside;

import io.gofka.cli.CommandError;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.consume.SchemaNotes;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Counts;
import io.gofka.tools.aside.FolderRecords;
import io.gofka.tools.aside.Outcome;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/** Prints the records of a set-aside folder, and says on the standard error what it leaves out. */
final class FolderPrinter implements FolderRecords.Visitor {
  private static final int MAX_NAMED_DAMAGES = 20;

  private final CommandOutput output;
  private final RecordPrinter printer;
  private final SchemaNotes schemas;
  private final Set<Outcome> wanted;
  private final OutputStream out = StandardStreams.out();
  private final Map<Outcome, Long> leftOut = new EnumMap<>(Outcome.class);
  private long damages;

  FolderPrinter(
      CommandOutput output, RecordPrinter printer, SchemaNotes schemas, Set<Outcome> wanted) {
    this.output = output;
    this.printer = printer;
    this.schemas = schemas;
    this.wanted = wanted;
  }

  /** Returns the exit code. */
  int print(FolderRecords records, long fromOffset, long endOffset) throws IOException {
    try {
      printer.begin(out);
      records.read(fromOffset, endOffset);
    } finally {
      out.flush();
    }
    tell(Outcome.ABORTED, "of aborted transactions. To print them, add --include aborted.");
    tell(
        Outcome.OPEN,
        "of transactions whose end isn't in the folder. They may have been committed. To print them, add --include open.");
    return damages == 0
        ? 0
        : output.fail(
            new CommandError(
                "BAD_DATA",
                "The folder is damaged in "
                    + Counts.of(damages, "place")
                    + ". The rest was read."));
  }

  private void tell(Outcome outcome, String text) {
    if (leftOut.containsKey(outcome)) {
      output.err().println("Left out: " + Counts.of(leftOut.get(outcome), "record") + " " + text);
    }
  }

  @Override
  public void onRecord(KafkaRecord<byte[], byte[]> record, Outcome outcome) throws IOException {
    if (wanted.contains(outcome)) {
      schemas.prepare(record);
      printer.print(record, out);
    } else {
      leftOut.merge(outcome, 1L, Long::sum);
    }
  }

  @Override
  public void onDamage(String sentence) {
    if (++damages <= MAX_NAMED_DAMAGES) {
      output.err().println(sentence);
    }
  }
}
