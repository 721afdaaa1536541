/** Commands for services, their containers and their logs. */
@NullMarked
package io.stackctl.cli.commands.service;

import org.jspecify.annotations.NullMarked;
