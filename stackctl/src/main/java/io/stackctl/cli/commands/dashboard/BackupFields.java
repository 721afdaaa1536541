package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;
import java.time.Instant;

/** Builds the backup fields of the dashboard's JSON snapshot of the cluster. */
final class BackupFields {
    private BackupFields() {}

    static Value volumes(BackupOverview backups) {
        return JsonValues.list(backups.lastSuccessByVolume().entrySet().stream().map(volume -> {
            var fields = new Fields().put("name", Value.of(volume.getKey()));
            volume.getValue().ifPresent(at -> fields.put("last", JsonValues.time(at)));
            return fields;
        }));
    }

    static Value problems(BackupOverview backups, Instant now) {
        return JsonValues.list(backups.statuses().stream()
                .flatMap(status -> status.problem(now).stream().map(reason -> {
                    var fields = new Fields()
                            .put("id", Value.of(status.key()))
                            .put("name", Value.of(status.subject().text().replaceFirst("^the ", "")))
                            .put("stack", Value.of(status.stack()))
                            .put("state", Value.of(status.failure().isPresent() ? "failed" : "overdue"))
                            .put("reason", Value.of(reason));
                    status.lastSuccess().ifPresent(at -> fields.put("last", JsonValues.time(at)));
                    return fields;
                })));
    }
}
