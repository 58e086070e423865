/** One node as a process: its archive, start, limits, log and metrics. */
package io.gofka.system.node;
