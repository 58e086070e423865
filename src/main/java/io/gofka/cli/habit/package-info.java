/**
 * Finds what a wrong command line means to a user of rpk, kcat, kubectl or Kafka's scripts. It sees
 * only lines that have failed, so it can't change a valid command, and costs a valid command no
 * time.
 *
 * <p>{@link io.gofka.cli.habit.Correction} is the result. {@code CommandSearch} finds the command
 * by general rules: singular and plural, the verb before the noun, and synonyms of verbs. {@code
 * OptionSearch} renames options. {@code HabitTable} has the words of the other tools.
 */
package io.gofka.cli.habit;
