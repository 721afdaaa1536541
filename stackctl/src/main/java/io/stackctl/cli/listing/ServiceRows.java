package io.stackctl.cli.listing;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.output.PortsCell;
import io.stackctl.report.ServiceState;
import io.stackctl.template.Value;
import java.util.List;

/** Rows of {@code stackctl services}. */
public final class ServiceRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.ID}}\t{{.Name}}\t{{.Mode}}\t{{.Replicas}}\t{{.Image}}\t{{.Ports}}",
            "{{.ID}}",
            """
            id: {{.ID}}
            name: {{.Name}}
            mode: {{.Mode}}
            replicas: {{.Replicas}}
            image: {{.Image}}
            ports: {{.Ports}}""",
            "ID",
            "ID",
            "Name",
            "NAME",
            "Mode",
            "MODE",
            "Replicas",
            "REPLICAS",
            "Image",
            "IMAGE",
            "Ports",
            "PORTS");

    private static final List<String> MODES = List.of("replicated", "global", "replicated-job", "global-job");

    private ServiceRows() {}

    /** Parses the {@code --filter} flags of this list. */
    public static Filters filters(List<String> flags) {
        var filters = Filters.parse(flags, "id", "label", "mode", "name", "runtime");
        filters.requireOneOf("mode", MODES);
        filters.requireOneOf("runtime", List.of("container"));
        return filters;
    }

    public static List<Value.Struct> of(Responses.Services services, Filters filters, boolean truncateIds) {
        return services.services().stream()
                .filter(service -> matches(service, filters))
                .sorted(NaturalOrder.by(ServiceState::name))
                .map(service -> row(service, services, truncateIds))
                .toList();
    }

    private static boolean matches(ServiceState service, Filters filters) {
        return filters.anyMatch("id", id -> service.service().id().value().startsWith(id))
                && filters.anyMatch("name", service.name()::startsWith)
                && filters.anyMatch(
                        "mode",
                        mode -> ReplicasCell.mode(service.spec().mode())
                                .replace(' ', '-')
                                .equalsIgnoreCase(mode))
                && filters.allLabelsMatch("label", service.spec().labels());
    }

    private static Value.Struct row(ServiceState service, Responses.Services services, boolean truncateIds) {
        return new RowBuilder()
                .put("ID", Cells.id(service.service().id().value(), truncateIds))
                .put("Name", service.name())
                .put("Mode", ReplicasCell.mode(service.spec().mode()))
                .put("Replicas", ReplicasCell.replicas(service, services.nodes()))
                .put(
                        "Image",
                        Cells.withoutDigestIfTagged(service.spec().container().image()))
                .put("Ports", PortsCell.ofService(service.service().ports()))
                .row();
    }
}
