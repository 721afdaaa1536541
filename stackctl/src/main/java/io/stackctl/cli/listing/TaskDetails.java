package io.stackctl.cli.listing;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import java.util.List;

/** The {@code inspect} output of a task. */
public final class TaskDetails {
    private TaskDetails() {}

    /** {@code spec} is the spec that the task runs; {@code networks} holds the cluster's known networks. */
    public static Value.Struct of(Task task, ServiceSpec spec, List<NetworkState> networks) {
        return Shapes.TASK.of(io.stackctl.inspect.TaskDetails.of(
                        task, spec, KnownObjects.NONE, DefaultValues.SHOWN, address -> attachment(address, networks))
                .value());
    }

    private static Fields attachment(TaskAddress address, List<NetworkState> networks) {
        var id = address.network().value();
        var attached = networks.stream()
                .filter(network -> network.id().equals(id))
                .findFirst()
                .map(network -> network.toInspectedNetwork().attached())
                .orElseGet(() -> new Fields().text("ID", id));
        return new Fields()
                .object("Network", attached)
                .texts("Addresses", List.of(address.address().toString()));
    }
}
