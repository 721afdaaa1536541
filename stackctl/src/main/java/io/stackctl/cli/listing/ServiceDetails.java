package io.stackctl.cli.listing;

import io.stackctl.cli.client.ServiceState;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.template.Value;

/** The output of {@code service inspect}. */
public final class ServiceDetails {
    private ServiceDetails() {}

    public static Value.Struct of(ServiceState state) {
        return Shapes.SERVICE.of(io.stackctl.inspect.ServiceDetails.of(
                        state.service(),
                        state.spec(),
                        state.previous(),
                        KnownObjects.NONE,
                        state.addresses(),
                        DefaultValues.SHOWN)
                .value());
    }
}
