/** Commands that belong to no single kind of object, such as info, version, events and inspect. */
@NullMarked
package io.stackctl.cli.commands.system;

import org.jspecify.annotations.NullMarked;
