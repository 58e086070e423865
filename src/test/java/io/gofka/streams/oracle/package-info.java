/**
 * Compares random applications with what docs/streams.md promises.
 *
 * <p>{@code Scenarios} draws a {@code Scenario}: the steps of a program, its input, and when that
 * input is written. {@code Execution} runs it with real instances on the simulated cluster. {@code
 * Wiring} makes each step write its output to a topic. {@code Chains} draws scenarios of several
 * applications, whose {@code Chain} says when each application is down.
 *
 * <p>{@code Oracle} computes each step from the whole input, with {@code Rows} for tables and
 * {@code TimedSteps} for windows, timers and joins of streams. These classes use no code of the
 * engine. Where the guide permits several outputs, the oracle checks that the actual output is
 * among them, and computes the next steps from it. {@code Limits} decides what the arrival of the
 * input allows the oracle to demand, with {@code Writers} for the output of another application.
 * {@code Ending} declares the input complete, and checks what time has done until then. {@code
 * Shrinker} makes a failing scenario small.
 */
package io.gofka.streams.oracle;
