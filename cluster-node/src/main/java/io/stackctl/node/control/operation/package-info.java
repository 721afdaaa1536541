/** Manual operations on services. The entry point is {@link io.stackctl.node.control.operation.OperationService}. */
@NullMarked
package io.stackctl.node.control.operation;

import org.jspecify.annotations.NullMarked;
