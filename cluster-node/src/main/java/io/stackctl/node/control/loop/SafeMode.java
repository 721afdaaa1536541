package io.stackctl.node.control.loop;

/**
 * A leader in safe mode reconciles nothing, sends no assignments, and accepts only the requests for which {@link
 * #permits} returns true.
 */
public interface SafeMode {
    boolean permits(Request<?> request);
}
