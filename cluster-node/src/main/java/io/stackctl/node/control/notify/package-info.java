/** Manages webhooks, and posts the beginning and the end of each problem to them. */
@NullMarked
package io.stackctl.node.control.notify;

import org.jspecify.annotations.NullMarked;
