/**
 * The command {@code produce}. An {@link io.gofka.cli.record.InputReader} cuts the input into lines
 * or JSON objects, a {@link io.gofka.cli.record.LineFormat} makes records of them, {@link
 * io.gofka.cli.record.SendRun} sends them. {@code consume} has the same {@link
 * io.gofka.cli.record.FormatOptions}, and writes the JSON lines that are read here.
 */
package io.gofka.cli.record;
