/**
 * Search, filter, columns and export of records, for the Messages page and {@code gofka consume}.
 * Not public API. Everything here is immutable and does no I/O of its own, but {@link
 * io.gofka.tools.inspect.RecordSchemas}, which asks a schema registry.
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
 */
package io.gofka.tools.inspect;
