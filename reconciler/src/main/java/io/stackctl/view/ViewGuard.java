package io.stackctl.view;

import io.stackctl.cluster.ServiceId;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Decides what happens when the code that derives the views of one service throws. */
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
