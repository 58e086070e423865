/** Online backups, cold backups, and their restore. */
package io.gofka.system.backup;
