/**
 * The guards of memory and time that every HTTP request and every message of the bridge passes.
 *
 * <ul>
 *   <li>{@link io.gofka.dashboard.admission.Admission} is the only class that reads a body or
 *       writes an answer. A route checks the login and the rights that the path tells, and then
 *       asks for the body.
 *   <li>{@code HttpBudget} counts what each user holds, in {@link
 *       io.gofka.dashboard.admission.Claim}s. {@link io.gofka.dashboard.admission.RequestKind} says
 *       what a request costs.
 *   <li>{@code ConnectionGuard} counts what has not reached a route yet, and ends a connection that
 *       sends or reads too slowly.
 * </ul>
 *
 * <p>All of it is confined to the loop of the HTTP server.
 */
package io.gofka.dashboard.admission;
