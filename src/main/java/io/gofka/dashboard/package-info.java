/**
 * The dashboard: a page that any node serves and that shows the whole cluster.
 *
 * <ul>
 *   <li>{@code feed}: what browsers see. A {@link io.gofka.dashboard.feed.View} is one JSON object,
 *       sent whole to whoever opens it, then as numbered changes.
 *   <li>{@code call}: what browsers may ask and command. Each {@link io.gofka.dashboard.call.Call}
 *       is available over the bridge and over HTTP.
 *   <li>{@code cluster}: what this node knows of the cluster. While somebody looks, the other nodes
 *       report to this one; a {@link io.gofka.dashboard.cluster.ReportSource} is one part of a
 *       node's report.
 *   <li>{@code report}: the records of the sections of such a report.
 *   <li>{@code remote}: the same knowledge of any Kafka cluster, polled with a client.
 *   <li>{@code web}: the HTTP server's part: files, bridge, and who may use them.
 *   <li>{@code admission}: the memory and the time that requests, messages and answers may take.
 *   <li>{@code proxy}: producing in the form of Confluent's REST Proxy.
 *   <li>{@code login}: who sends a request.
 *   <li>{@code registry}: who may use the schema registry.
 *   <li>{@code standalone}: the same page outside a node, for {@code gofka dashboard}.
 *   <li>{@code area}: one package for each subject, such as topics, with its views, calls and
 *       report sources; each has one {@link io.gofka.dashboard.Area}.
 * </ul>
 *
 * <p>To add a call, add one {@code new Call(…)} to {@code calls()} of its area: name, method, path,
 * access, {@link io.gofka.dashboard.call.Permission}, fields and answer. The route, the bridge's
 * address, the checks and the OpenAPI description follow from it. The audit log has each command,
 * with the fields that {@code CallsShell} knows as safe to log, such as {@code topic}. A view is
 * added to {@code views()} in the same way. {@code RequiredPermissionsTest} lists what each of them
 * needs, and fails until it has the new one. A call answers with a record whose fields each have a
 * {@code Meaning}; the resource {@code web/answers.txt} describes the answers of views, and of
 * calls that build JSON trees. A new area is listed in {@code Areas}.
 *
 * <p>The reports of nodes have all names. A view that needs less than {@code DESCRIBE_ALL} and
 * shows names from them must be {@code personal}, and leave out what its caller may not describe.
 * {@code HiddenNamesTest} finds each call and view by itself, and checks that. A call reaches the
 * cluster through {@code ClientAnswers}: with {@code ask} for a question, and with {@code change}
 * for a request whose outcome is unknown after a timeout.
 *
 * <p>A call that needs much more memory than its request's size tells says so with {@code
 * Arguments.requireMemory}.
 *
 * <p>The page itself is in the folder {@code webroot} at the top of the repository; {@code
 * js/app.js} lists its pages. They use calls and views by name, with {@code call} and {@code watch}
 * of {@code js/feed.js}.
 *
 * <p>All of it runs on the event loop of the HTTP server. Nothing is loaded before the first
 * browser connects or the metrics need the lag of a group, and nothing runs when the last one is
 * gone.
 */
package io.gofka.dashboard;
