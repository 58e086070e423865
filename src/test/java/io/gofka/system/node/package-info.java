/** One node as a process: its archive and packages, start, limits, log and metrics. */
package io.gofka.system.node;
