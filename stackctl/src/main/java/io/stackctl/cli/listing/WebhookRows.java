package io.stackctl.cli.listing;

import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cluster.Webhook;
import io.stackctl.template.Value;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Rows of {@code stackctl notify ls}. */
public final class WebhookRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.Name}}\t{{.Type}}\t{{.Problems}}\t{{.Queued}}\t{{.Dropped}}\t{{.LastAttempt}}\t{{.Error}}",
            "{{.Name}}",
            "name: {{.Name}}\ntype: {{.Type}}\nerror: {{.Error}}",
            "Name",
            "NAME",
            "Type",
            "TYPE",
            "Problems",
            "PROBLEMS",
            "Queued",
            "QUEUED",
            "Dropped",
            "DROPPED",
            "LastAttempt",
            "LAST ATTEMPT",
            "Error",
            "ERROR");

    private WebhookRows() {}

    public static List<Value.Struct> of(List<Webhook> webhooks) {
        return webhooks.stream()
                .sorted(NaturalOrder.by(Webhook::name))
                .map(webhook -> new RowBuilder()
                        .put("Name", webhook.name())
                        .put("Type", webhook.type().text())
                        .put("Problems", Integer.toString(webhook.openProblems().size()))
                        .put("Queued", Integer.toString(webhook.queue().size()))
                        .put("Dropped", Long.toString(webhook.deliveries().dropped()))
                        .put(
                                "LastAttempt",
                                webhook.deliveries()
                                        .lastAttempt()
                                        .map(at -> at.truncatedTo(ChronoUnit.SECONDS)
                                                .toString())
                                        .orElse(""))
                        .put("Error", webhook.deliveries().error())
                        .row())
                .toList();
    }
}
