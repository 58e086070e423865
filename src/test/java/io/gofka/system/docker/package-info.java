/**
 * The files in docker/. {@link io.gofka.system.docker.ContainerEngine} builds the image, and runs
 * it with Docker or podman.
 */
package io.gofka.system.docker;
