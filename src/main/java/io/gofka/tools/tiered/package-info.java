/** What the command line and the dashboard show of a tiered topic. */
package io.gofka.tools.tiered;
