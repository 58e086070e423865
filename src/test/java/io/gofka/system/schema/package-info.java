/** The schema registry and schema validation. */
package io.gofka.system.schema;
