/** Topics: their list, partitions and settings; creating and deleting them. */
package io.gofka.dashboard.area.topic;
