/**
 * The files in docker/. {@link io.gofka.system.docker.ContainerEngine} builds the image, and runs
 * it with Docker or podman.
 *
 * <p>The image gets the jar under test. The long run also builds the image from the sources, and
 * starts the clusters of {@code make run-all}. {@code -Dgofka.containers=docker} or {@code podman}
 * chooses the engine. By default it is Docker if the user may write to {@code
 * /var/run/docker.sock}.
 *
 * <ul>
 *   <li>Docker takes the base images from the registry, and uses the machine's network: ports 8080,
 *       8333 and 9092 to 9094 must be free, and browser tests wait meanwhile. The images {@code
 *       gofka:test-…} stay.
 *   <li>Podman needs root. Each test has a namespace without a route to the outside, and a socket
 *       for Testcontainers and Docker Compose. The base images are stand-ins, made of Debian's
 *       packages, the machine's Temurin 25 or else Debian's JDK, and the build's Maven.
 * </ul>
 *
 * <p>With podman, the first image takes about two minutes, and the image of a changed jar half a
 * minute. The images stay in {@code ~/.cache/gofka/podman} until they were unused for 12 hours.
 * Delete that folder to make the stand-ins again.
 */
package io.gofka.system.docker;
