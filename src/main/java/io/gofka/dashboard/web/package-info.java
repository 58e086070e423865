/**
 * The HTTP server's part of the dashboard: its files, the bridge to the event bus, and the routes
 * of the schema registry.
 */
package io.gofka.dashboard.web;
