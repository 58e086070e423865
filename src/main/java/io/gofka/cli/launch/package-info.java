/**
 * The class-data archives with which the scripts {@code gofka} and {@code gofka.cmd} start the JVM
 * faster. The scripts only name the files and use them. {@link
 * io.gofka.cli.launch.ClassDataArchive} decides when the archives are due, and {@link
 * io.gofka.cli.launch.ArchiveMaker} makes them in the background.
 *
 * <p>Commands, nodes and {@code gofka dev} have an archive each. All are due after the first
 * successful command or start, for each new Java or jar, and if an archive is damaged. The maker
 * has a low priority, except on Windows. It outlives a command, so {@code gofka dev} cancels it if
 * the test runner is killed.
 *
 * <p>In a checkout, {@link io.gofka.cli.launch.NewerSources} says when the jar is out of date.
 */
package io.gofka.cli.launch;
