/** The calls that change or report the membership of a node: init, join, leave, restore and status. */
@NullMarked
package io.stackctl.node.member.api;

import org.jspecify.annotations.NullMarked;
