/**
 * Migrates stacks from a Docker swarm to the cluster. {@code ImportCommand} defines the command, and {@code StackMigration}
 * migrates one stack.
 */
@NullMarked
package io.stackctl.cli.commands.migration;

import org.jspecify.annotations.NullMarked;
