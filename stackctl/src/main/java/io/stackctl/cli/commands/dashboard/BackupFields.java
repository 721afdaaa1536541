package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;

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

    /** The details that the card of a backup's problem shows. */
    static Value statuses(BackupOverview backups) {
        return JsonValues.list(backups.statuses().stream().map(status -> {
            var fields = new Fields()
                    .put("id", Value.of(status.key()))
                    .put("name", Value.of(status.subject().text().replaceFirst("^the ", "")))
                    .put("failed", Value.of(status.failure().isPresent()));
            status.lastSuccess().ifPresent(at -> fields.put("last", JsonValues.time(at)));
            return fields;
        }));
    }
}
