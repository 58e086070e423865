/**
 * Groups of users, which ACLs name as {@code Group:payments}; without I/O. A node loads these
 * classes only if it has a claim for groups, or if its cluster uses groups.
 */
package io.gofka.platform.security.group;
