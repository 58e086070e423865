/** {@code gofka set-aside}: the records that replicas had to give up. */
package io.gofka.cli.aside;
