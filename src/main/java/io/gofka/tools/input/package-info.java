/**
 * Makes records of lines, JSON and CSV, for {@code gofka produce} and the dashboard. A {@link
 * io.gofka.tools.input.RecordInput} streams the records. A file is read twice: {@link
 * io.gofka.tools.input.InputCheck} names its bad rows, and only a good file is sent. The dashboard
 * reads a {@link io.gofka.tools.input.TextPiece} in each request.
 *
 * <h2>CSV</h2>
 *
 * <ul>
 *   <li>The delimiter is a tab, semicolon, comma or {@code |}: whichever fits most of the first 100
 *       lines.
 *   <li>Empty rows are skipped. A title of up to ten rows above the header is skipped with a
 *       warning.
 *   <li>A header with a number or a date is refused unless its line is given.
 *   <li>{@code --column-names} stands for a missing header. With {@code --header-line}, it replaces
 *       that line.
 *   <li>An option names a column as the header does, in another case, or by its number from 1.
 *   <li>A column without a name must be empty, skipped, or the key. A first column of whole numbers
 *       without a name is left out with a warning.
 *   <li>A row needs a cell for each column, and has at most 4 Mi characters.
 *   <li>A cell is text, unless the schema or {@code --json-columns} says otherwise. {@code ="007"}
 *       is the text 007.
 *   <li>With a schema, an empty cell is null if the field takes null, or else the empty string. If
 *       the field takes neither, it gets its default.
 *   <li>With a schema, the column {@code customer.name} is a nested field. Arrays and maps are JSON
 *       in a cell. The column {@code First Name} also fits the fields {@code first_name} and {@code
 *       firstName}.
 *   <li>A field for dates takes ISO 8601 and 31.01.2026. Other orders need {@code --date-order},
 *       and a timestamp without a zone needs {@code --time-zone}.
 *   <li>The key column is also a field of the value, unless the value's schema lacks it.
 *   <li>A number may have separators for thousands, and a decimal comma in a file with semicolons.
 *       Leading zeros are refused.
 *   <li>If all columns are parts of a record, such as {@code key} and {@code value.status}, the
 *       rows are exported records. Only an export with {@code --exact} has {@link
 *       io.gofka.tools.inspect.CsvFormats}, which binary data and tombstones need.
 * </ul>
 */
package io.gofka.tools.input;
