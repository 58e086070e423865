/** Has brokers scrub their replicas, and lists the damaged records, through a client. */
package io.gofka.tools.scrub;
