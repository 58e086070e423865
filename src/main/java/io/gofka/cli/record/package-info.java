/**
 * The command {@code produce}. {@link io.gofka.tools.input} makes records of the input, and {@link
 * io.gofka.cli.record.SendRun} sends them. {@code consume} has the same {@link
 * io.gofka.cli.record.FormatOptions}, and writes the JSON lines that are read here.
 *
 * <h2>Input</h2>
 *
 * <p>Lines are UTF-8, unless a byte order mark or {@code --charset} says otherwise. Input that
 * looks like a mistake, such as formatted JSON, is refused or gets a warning; {@code --value-format
 * text} turns these guesses off. If a line can't be sent, the command reports its number and goes
 * on, except with {@code --csv}, {@code --jsonl} or {@code --check-first}, and at a record that is
 * older than the topic keeps.
 *
 * <p>{@code produce --json} also reads the JSON of {@code kcat -J} and {@code rpk topic consume},
 * objects over several lines, and arrays of objects. Unknown and repeated fields are refused. A
 * warning is an object {@code warning} on the standard error, and doesn't change the exit code.
 *
 * <ul>
 *   <li>{@code key}, {@code value}: a string is sent as its text, or as {@code keyFormat} and
 *       {@code valueFormat} say. Other JSON is sent as it is written, without its spaces. Binary
 *       records keep their bytes, except from rpk, whose output has lost them.
 *   <li>{@code "value":null} is a tombstone. An object without {@code value}, as rpk prints it,
 *       needs {@code --missing-value}.
 *   <li>{@code headers} is an object, or a list of objects with {@code name} and {@code value}. A
 *       name may be repeated.
 *   <li>{@code timestamp} is a time, local if it has no zone, or milliseconds since 1970. A number
 *       that seems to be seconds or microseconds is refused.
 *   <li>{@code keyJson} and {@code valueJson} are sent only with {@code --key-schema} and {@code
 *       --value-schema}. Otherwise a line is refused if its bytes say something else by the
 *       registry.
 *   <li>{@code partition} counts only with {@code --keep-partitions}.
 * </ul>
 */
package io.gofka.cli.record;
