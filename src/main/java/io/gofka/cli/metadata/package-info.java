/** {@code gofka metadata}: exports the metadata, and gives a cluster a new quorum. */
package io.gofka.cli.metadata;
