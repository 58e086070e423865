/**
 * A cluster of processes on this machine, for trying Gofka: which nodes and ports it has, its
 * folder, and its processes. The command {@code demo} puts them together.
 */
package io.gofka.chaos.demo;
