/** What the page Schemas and {@code gofka schemas} share, above any registry. */
package io.gofka.tools.schema;
