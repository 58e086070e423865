/** {@code gofka scrub}: verifies the records on the brokers' disks. */
package io.gofka.cli.scrub;
