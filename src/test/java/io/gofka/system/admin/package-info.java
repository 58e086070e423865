/** Topics, settings and cluster files, through Kafka's admin client and tools. */
package io.gofka.system.admin;
