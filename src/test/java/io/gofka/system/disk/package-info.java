/** Crashes, and disks that are full, hang, rot or are lost. */
package io.gofka.system.disk;
