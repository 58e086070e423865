/** The assignors of consumer groups and share groups: functions without state. */
package io.gofka.coordinator.group.assign;
