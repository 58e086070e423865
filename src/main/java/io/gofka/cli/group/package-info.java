/**
 * The command {@code groups}: groups of all types, how far they are behind, why they have
 * rebalanced, and where they go on. {@link io.gofka.cli.group.GroupReport} is what it prints.
 *
 * <p>Except in classic groups, each member has its epoch, its assignment, and its target assignment
 * if that differs. A streams group's assignments are tasks, such as {@code 0_[0-3]}. A share group
 * has start offsets in place of committed offsets.
 *
 * <p>With {@code --lag}, an age that can't be read within 5 seconds is estimated, at no less than
 * half the true age. The age is {@code ?} if the bucket doesn't answer.
 *
 * <p>If a feature level has switched a type of group off, no members or share offsets are shown,
 * and {@code --json} has {@code switchedOff}.
 */
package io.gofka.cli.group;
