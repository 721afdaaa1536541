package io.stackctl.view;

import io.stackctl.cluster.ServiceId;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Decides what happens when computing one service's part of the desired node state throws an exception. */
public interface ViewGuard {

    /** Lets every exception propagate. */
    ViewGuard NONE = new ViewGuard() {
        @Override
        public <T> T attempt(ServiceId service, BooleanSupplier needed, Supplier<T> work, Supplier<T> fallback) {
            return work.get();
        }
    };

    /**
     * Returns the result of {@code work}, or that of {@code fallback} if the guard catches an exception.
     *
     * @param needed whether the service cannot reach its desired state without the result
     */
    <T> T attempt(ServiceId service, BooleanSupplier needed, Supplier<T> work, Supplier<T> fallback);
}
