/** The commands {@code export}, {@code diff} and {@code apply}. */
package io.gofka.cli.clusterfile;
