/**
 * Search, filter, columns and export of records, for the Messages page and {@code gofka consume}.
 * Not public API. Only {@link io.gofka.tools.inspect.RecordSchemas} does I/O of its own: it asks a
 * schema registry. {@link io.gofka.tools.inspect.FieldCounts} and {@link
 * io.gofka.tools.inspect.Columns} collect what records have; the other classes are immutable.
 *
 * <pre>{@code
 * var decoder = new RecordDecoder(DataFormat.INT64, DataFormat.AUTO);
 * var filter = RecordFilter.of("москва", "value.amount > 100", zone);
 * List<Field> columns = Field.list("value.status, value.items[0].sku");
 *
 * DecodedRecord decoded = decoder.decode(record);
 * if (filter.matches(decoded)) {
 *   Optional<FieldValue> cell = columns.get(0).cell(decoded);
 * }
 * }</pre>
 *
 * <p>{@link io.gofka.tools.inspect.RecordDecoder} is the one step from bytes to text. {@link
 * io.gofka.tools.inspect.RecordFilter} joins a {@link io.gofka.tools.inspect.TextSearch} and the
 * condition that {@link io.gofka.tools.inspect.FilterParser} reads. A mistake in a search, a filter
 * or a column is an {@code IllegalArgumentException} with a message for the user. {@link
 * io.gofka.tools.inspect.DataFormat} also turns text into bytes, for sending, as {@link
 * io.gofka.tools.inspect.SchemaEncoder} does with JSON. Exports are {@link
 * io.gofka.tools.inspect.JsonPrinter} and {@link io.gofka.tools.inspect.CsvPrinter}.
 *
 * <h2>Records with a schema</h2>
 *
 * <ul>
 *   <li>The id or GUID comes from the header {@code __key_schema_id} or {@code __value_schema_id},
 *       or else from the start of the data.
 *   <li>An id that the registry lacks is shown as "schema 7, unknown", with the bytes. If the
 *       output is a pipe, that note goes to the standard error.
 *   <li>After 100 unknown ids of values, or of keys, a reader looks up no further ids for up to 30
 *       seconds.
 *   <li>If the registry can't be reached or a schema can't be parsed, that is reported, and reading
 *       goes on.
 *   <li>A key or value of exactly eight bytes could be a plain int64. It is decoded only if its
 *       schema id belongs to the subject {@code TOPIC-key} or {@code TOPIC-value}.
 *   <li>When a record is sent again, an unedited payload keeps its bytes if the schema reads it the
 *       same. An id in a header stays in that header.
 *   <li>{@code produce --json} refuses a {@code value} that has lost or changed its id, and warns
 *       if {@code value} differs from {@code valueJson} in any other way.
 *   <li>A string needs no quotes, unless it looks like a number and the schema allows numbers.
 *       Blank lines are skipped, except with a schema for strings.
 * </ul>
 *
 * <h2>Filters and CSV</h2>
 *
 * <p>A filter has at most 4,000 characters and 100 conditions. Numbers are compared without
 * rounding, and texts by their characters. CSV is UTF-8 with a byte order mark. A text that would
 * run as a formula gets an apostrophe in front, and a text that would become another number or a
 * date is written as {@code ="007"}.
 */
package io.gofka.tools.inspect;
