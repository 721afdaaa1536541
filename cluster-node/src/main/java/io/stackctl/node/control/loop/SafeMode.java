package io.stackctl.node.control.loop;

/** A leader in safe mode reconciles nothing, sends no assignments, and accepts only the requests that this permits. */
public interface SafeMode {
    boolean permits(Request<?> request);
}
