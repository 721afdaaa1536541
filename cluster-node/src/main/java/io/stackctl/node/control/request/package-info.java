/** Requests that change the cluster. Each request plans its own changes. */
@NullMarked
package io.stackctl.node.control.request;

import org.jspecify.annotations.NullMarked;
