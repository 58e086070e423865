/**
 * Steps of the build, which are in none of the jars. {@link io.gofka.node.packaging.StaleOutput}
 * deletes outdated output. {@link io.gofka.node.packaging.NamedTestCompiler} compiles what a named
 * test needs. {@link io.gofka.node.packaging.JarClasses} gives each lambda of a node a class file,
 * so that the JVM needn't generate it during the start. {@code JarClassesIT} has the JVM verify
 * every rewritten class. {@link io.gofka.node.packaging.FirstBuild} runs Maven when the script
 * {@code gofka} finds no jar.
 */
package io.gofka.node.packaging;
