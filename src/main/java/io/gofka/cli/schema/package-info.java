/** Schemas on the command line. {@link io.gofka.cli.schema.RegistryOptions} finds the registry. */
package io.gofka.cli.schema;
