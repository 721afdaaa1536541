package io.stackctl.cli.listing;

import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.report.ServiceState;
import io.stackctl.template.Value;
import io.stackctl.wire.engine.SubmittedJson;

/** The output of {@code service inspect}. */
public final class ServiceDetails {
    private ServiceDetails() {}

    public static Value.Struct of(ServiceState state) {
        return Shapes.SERVICE.of(io.stackctl.inspect.ServiceDetails.of(
                        state.service(),
                        state.spec(),
                        state.previousSpec(),
                        state.virtualIps(),
                        spec -> SubmittedJson.of(spec, KnownObjects.NONE, DefaultValues.SHOWN))
                .value());
    }
}
