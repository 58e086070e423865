/**
 * The commands {@code produce} and {@code consume}. An {@link io.gofka.cli.record.InputReader} cuts
 * the input into lines or JSON objects, a {@link io.gofka.cli.record.LineFormat} makes records of
 * them, {@link io.gofka.cli.record.SendRun} sends them. On the way back, {@link
 * io.gofka.cli.record.WaitingReader} hands the records to the thread that writes them, in the form
 * of a {@link io.gofka.client.inspect.RecordPrinter}. Both ways go through {@link
 * io.gofka.client.inspect.DataFormat}, and both know the same JSON lines.
 */
package io.gofka.cli.record;
