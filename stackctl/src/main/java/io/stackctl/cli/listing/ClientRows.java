package io.stackctl.cli.listing;

import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cluster.Trust;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.List;

/** Rows of {@code stackctl swarm client ls}. */
public final class ClientRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.ID}}\t{{.Name}}\t{{.CreatedAt}}\t{{.Holds}}\t{{.Role}}\t{{.Stacks}}",
            "{{.ID}}",
            "id: {{.ID}}\nname: {{.Name}}\nexpires: {{.ExpiresAt}}",
            "ID",
            "ID",
            "Name",
            "NAME",
            "CreatedAt",
            "CREATED",
            "Holds",
            "HOLDS",
            "ExpiresAt",
            "EXPIRES",
            "Role",
            "ROLE",
            "Stacks",
            "STACKS",
            "Allow",
            "ALLOW");

    private ClientRows() {}

    public static List<Value.Struct> of(List<Trust.Client> clients, Instant now) {
        return clients.stream()
                .sorted(NaturalOrder.by(Trust.Client::name).thenComparing(Trust.Client::issuedAt))
                .map(client -> new RowBuilder()
                        .put("ID", client.id().value())
                        .put("Name", client.name())
                        .put("CreatedAt", Cells.ago(client.issuedAt(), now))
                        .put("Holds", ContextRows.validity(client.expires(), now))
                        .put("ExpiresAt", client.expires().toString())
                        .put("Role", client.grant().role().text())
                        .put("Stacks", String.join(",", client.grant().stacks()))
                        .put("Allow", String.join(",", client.grant().allowances()))
                        .row())
                .toList();
    }
}
