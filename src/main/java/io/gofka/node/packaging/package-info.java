/**
 * A step of the build, which is in none of the jars: {@link io.gofka.node.packaging.JarClasses}
 * gives each lambda of a node a class file, so that the JVM needn't generate it during the start.
 */
package io.gofka.node.packaging;
