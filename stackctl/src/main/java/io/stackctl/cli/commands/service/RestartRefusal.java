package io.stackctl.cli.commands.service;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.report.ServiceState;
import java.util.Optional;

/** Says why a service cannot be restarted now. */
public final class RestartRefusal {
    private RestartRefusal() {}

    /** A restart gives every task the newest spec, so it must not complete an update that a user holds back. */
    public static Optional<String> of(ServiceState state) {
        Service service = state.service();
        String refusal = "cannot restart service " + state.name();
        if (state.spec().schedule().isPresent()) {
            return Optional.of(refusal + ": it runs on a cron schedule");
        }
        if (service.canary().isPresent()) {
            String stack = state.stackName().orElse(state.name());
            return Optional.of(refusal + " during its canary; first run `stackctl promote " + stack
                    + "` or `stackctl abort " + stack + "`");
        }
        if (service.progress() instanceof Progress.Paused paused && paused.userRequested() && !service.stopped()) {
            return Optional.of(
                    refusal + " while its update is paused; first run `stackctl service resume " + state.name() + "`");
        }
        return Optional.empty();
    }
}
