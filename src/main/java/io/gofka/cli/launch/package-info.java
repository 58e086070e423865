/**
 * The class-data archive with which the scripts {@code gofka} and {@code gofka.cmd} start the JVM
 * faster. They only name the file and use it. {@link io.gofka.cli.launch.ClassDataArchive} decides
 * when it is due, and {@link io.gofka.cli.launch.ArchiveMaker} makes it in the background.
 */
package io.gofka.cli.launch;
