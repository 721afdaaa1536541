package io.stackctl.cli.listing;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.template.Value;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;

/** Rows of {@code stackctl network ls}. */
public final class NetworkRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.Scope}}",
            "{{.ID}}",
            "network_id: {{.ID}}\nname: {{.Name}}\ndriver: {{.Driver}}\nscope: {{.Scope}}\n",
            "ID",
            "NETWORK ID",
            "Name",
            "NAME",
            "Driver",
            "DRIVER",
            "Scope",
            "SCOPE",
            "IPv4",
            "IPV4",
            "IPv6",
            "IPV6",
            "Internal",
            "INTERNAL",
            "CreatedAt",
            "CREATED AT",
            "Labels",
            "LABELS");

    /** Docker's time format for networks. */
    private static final DateTimeFormatter CREATED = new DateTimeFormatterBuilder()
            .appendPattern("yyyy-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern(" xx 'UTC'")
            .toFormatter(Locale.ROOT);

    private static final List<String> BOOLEANS = List.of("true", "false", "1", "0");

    private NetworkRows() {}

    /** Parses the {@code --filter} flags of this list. */
    public static Filters filters(List<String> flags) {
        var filters = Filters.parse(flags, "dangling", "driver", "id", "label", "name", "scope", "type");
        filters.requireOneOf("dangling", BOOLEANS);
        filters.requireOneOf("scope", List.of("swarm", "global", "local"));
        filters.requireOneOf("type", List.of("builtin", "custom"));
        return filters;
    }

    /** If {@code truncateIds} is set, IDs are truncated as Docker does for this list. */
    public static List<Value.Struct> of(List<NetworkState> networks, Filters filters, boolean truncateIds) {
        return networks.stream()
                .filter(network -> matches(network, filters))
                .sorted(NaturalOrder.by(NetworkState::name))
                .map(network -> row(network, truncateIds))
                .toList();
    }

    private static boolean matches(NetworkState network, Filters filters) {
        return filters.anyMatch("id", network.id()::contains)
                && filters.anyMatch("name", network.name()::contains)
                && filters.anyMatch("driver", network.driver()::equals)
                && filters.anyMatch("scope", "swarm"::equals)
                && filters.anyMatch("type", "custom"::equals)
                && filters.anyMatch("dangling", value -> (value.equals("true") || value.equals("1")) != network.used())
                && filters.allLabelsMatch("label", network.labels());
    }

    private static Value.Struct row(NetworkState network, boolean truncateIds) {
        return new RowBuilder()
                .put("ID", Cells.id(network.id(), truncateIds))
                .put("Name", network.name())
                .put("Driver", network.driver())
                .put("Scope", "swarm")
                .put("IPv4", "true")
                .put("IPv6", Boolean.toString(network.ipv6().isPresent()))
                .put("Internal", Boolean.toString(network.internal()))
                .put("CreatedAt", CREATED.format(network.createdAt().atOffset(ZoneOffset.UTC)))
                .put("Labels", Cells.labels(network.labels()))
                .put("Label", Cells.labelLookup(network.labels()))
                .row();
    }
}
