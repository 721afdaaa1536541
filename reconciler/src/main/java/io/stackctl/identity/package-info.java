/** What a project's containers are called, for the managers, the agents and the CLI. */
@NullMarked
package io.stackctl.identity;

import org.jspecify.annotations.NullMarked;
