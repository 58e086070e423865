/**
 * The class-data archives with which the scripts {@code gofka} and {@code gofka.cmd} start the JVM
 * faster. The scripts only name the files and use them. {@link
 * io.gofka.cli.launch.ClassDataArchive} decides when the archives are due, and {@link
 * io.gofka.cli.launch.ArchiveMaker} makes them in the background.
 */
package io.gofka.cli.launch;
