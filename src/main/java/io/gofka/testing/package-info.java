/**
 * Real clusters inside a test. Public, like {@code io.gofka.client}: what is here keeps working in
 * later releases.
 *
 * <p>{@code logging}, which is not public, hands their warnings to the logging of the project.
 */
package io.gofka.testing;
