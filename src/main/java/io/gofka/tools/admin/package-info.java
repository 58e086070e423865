/**
 * Administration beyond the public API. {@link io.gofka.tools.admin.Tools} gives a class for each
 * subject.
 */
package io.gofka.tools.admin;
