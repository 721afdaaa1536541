package io.stackctl.inspect;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Renders a task in Engine API format. */
public final class TaskDetails {
    private TaskDetails() {}

    /** {@code spec} is the spec that the task runs. */
    public static Fields of(Task task, ServiceSpec spec, KnownObjects known, DefaultValues defaults) {
        return of(task, spec, known, defaults, address -> attachment(address, known));
    }

    /** {@code attachments} renders each of the task's network attachments. */
    public static Fields of(
            Task task,
            ServiceSpec spec,
            KnownObjects known,
            DefaultValues defaults,
            Function<TaskAddress, Fields> attachments) {
        var fields = new Fields()
                .text("ID", task.id().value())
                .text("CreatedAt", task.createdAt().toString())
                .text("UpdatedAt", task.status().at().toString())
                .put("Labels", Value.of(spec.labels()))
                .object("Spec", SpecDetails.template(spec, known, defaults))
                .text("ServiceID", task.service().value());
        if (task.slot() instanceof Slot.Replica(int number)) {
            fields.number("Slot", number);
        }
        fields.text("NodeID", task.node().map(Object::toString))
                .object("Status", status(task))
                .text("DesiredState", lower(task.desired()))
                .objects("NetworksAttachments", task.addresses(), attachments);
        return fields;
    }

    private static Fields attachment(TaskAddress address, KnownObjects known) {
        var network = known.network(address.network());
        // An ended task can outlive its network. Use /32 in that case, because Docker 29 clients reject the whole
        // response if an address has no prefix length.
        int prefix = network.flatMap(Network::subnet).map(Subnet::prefix).orElse(Integer.SIZE);
        return new Fields()
                .object(
                        "Network",
                        network.map(NetworkDetails::attached)
                                .orElseGet(() -> new Fields()
                                        .text("ID", address.network().value())))
                .texts("Addresses", List.of(address.address() + "/" + prefix));
    }

    private static Fields status(Task task) {
        var status = task.status();
        boolean pending = task.phase() == Phase.NEW && task.waiting().isPresent();
        return new Fields()
                .text("Timestamp", status.at().toString())
                .text("State", pending ? "pending" : lower(task.phase()))
                .text("Message", status.message())
                .text("Err", status.error().or(() -> task.alive() ? task.waiting() : Optional.empty()))
                .object(
                        "ContainerStatus",
                        new Fields()
                                // Clients read this field on every task, even if it has no container yet.
                                .put("ContainerID", Value.of(status.container().orElse("")))
                                // Only the engine on the task's node knows the PID.
                                .put("PID", Value.of(0))
                                .put("ExitCode", Value.of(status.exitCode().orElse(0))))
                .object("PortStatus", new Fields().objects("Ports", status.hostPorts(), TaskDetails::port))
                .texts("Warnings", status.warnings());
    }

    private static Fields port(Status.HostPort port) {
        return new Fields()
                .text("Protocol", port.protocol().text())
                .number("TargetPort", port.target())
                .number("PublishedPort", port.published())
                .text("PublishMode", "host");
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
