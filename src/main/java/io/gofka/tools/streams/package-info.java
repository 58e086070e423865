/** What the command line and the dashboard show of a Streams application. */
package io.gofka.tools.streams;
