package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.backup.BackupPolicy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BackupExtensionTest {
    private static final String FILE = """
            x-backup: &hourly {schedule: "@hourly", keep: {last: "${KEEP:-3}"}, max_pause: 1m, fallback: live}
            services:
              db:
                image: postgres
                volumes: [data:/data, outside:/outside, logs:/logs]
                x-backup: {schedule: "@daily", repository: far, keep: {daily: 2}, command: [dump, "it's; $$x", 1]}
              reader: {image: app, volumes: ["data:/data:ro"]}
            volumes:
              data: {x-backup: *hourly}
              outside: {external: true, x-backup: *hourly}
              logs: {name: all-logs, x-backup: false}
            """;
    private static final String HOURLY = "schedule=@hourly; keep-last=3; max-pause=60s; fallback=live";
    private static final String DATA = BackupPolicy.VOLUME_LABEL + "demo_data";

    @ParameterizedTest
    @EnumSource(names = {"STACKCTL", "PROJECT"})
    void policiesBecomeServiceLabels(ComposeDialect dialect) {
        var services = services(dialect, FILE);

        assertThat(services.getFirst().labels())
                .containsEntry(
                        BackupPolicy.DUMP_LABEL,
                        "schedule=@daily; repository=far; keep-daily=2; command=dump 'it'\\''s; $x' 1")
                .containsEntry(DATA, HOURLY)
                .containsEntry(BackupPolicy.VOLUME_LABEL + "outside", HOURLY)
                .containsEntry(BackupPolicy.VOLUME_LABEL + "all-logs", "off");
        assertThat(services.getLast().labels()).containsEntry(DATA, HOURLY).doesNotContainKey(BackupPolicy.DUMP_LABEL);
        assertThat(services(dialect, FILE.replace("x-backup", "x-other"))
                        .getFirst()
                        .container())
                .isEqualTo(services.getFirst().container());
        assertThat(services(
                        dialect,
                        ConfigPrinter.printReplaced(
                                load(dialect, FILE).file().orElseThrow().tree())))
                .isEqualTo(services);
    }

    @ParameterizedTest
    @EnumSource(names = {"STACKCTL", "PROJECT"})
    void aLaterFileReplacesAWholePolicy(ComposeDialect dialect) {
        var override = """
                services: {db: {x-backup: {schedule: "@weekly", keep: {last: 1}, command: a | b}}}
                volumes: {data: {x-backup: false}, logs: {external: true}}
                """;

        assertThat(services(dialect, FILE, override).getFirst().labels())
                .containsEntry(BackupPolicy.DUMP_LABEL, "schedule=@weekly; keep-last=1; command=a | b")
                .containsEntry(DATA, "off")
                .containsEntry(BackupPolicy.VOLUME_LABEL + "all-logs", "off");
    }

    @Test
    void anExportedPolicyDoesNotDependOnTheNameOfTheStack() {
        var services = services(ComposeDialect.STACKCTL, FILE);
        var exported = StackExport.of(new StackSpec(
                        "demo", services, List.of(), List.of(), List.of(), List.of(), List.of(), List.of()))
                .file();

        assertThat(exported).doesNotContain(BackupPolicy.VOLUME_LABEL);
        assertThat(services(ComposeDialect.STACKCTL, exported)).isEqualTo(services);
    }

    @Test
    void aBindsPolicyMakesItADataDirectoryOfEveryServiceThatBindsIt() {
        var file = """
            services:
              db:
                image: app
                volumes:
                  - {type: bind, source: /srv/db, target: /db, x-backup: {schedule: "@daily", keep: {last: 1}}}
                  - {type: bind, source: /srv/tmp, target: /tmp, x-backup: false}
              reader: {image: app, volumes: ["/srv/db:/in:ro"]}
            """;
        var services = services(ComposeDialect.STACKCTL, file);

        assertThat(services.getFirst().labels())
                .containsEntry(BackupPolicy.MOUNT_LABEL + "/db", "schedule=@daily; keep-last=1")
                .containsEntry(BackupPolicy.MOUNT_LABEL + "/tmp", "off");
        assertThat(services)
                .flatMap(DataDirectory::of)
                .containsExactly(
                        new DataDirectory("demo_path.srv.db", "/srv/db", false),
                        new DataDirectory("demo_path.srv.db", "/srv/db", true));
        assertThat(services(ComposeDialect.PROJECT, file).getFirst().labels())
                .containsKey(BackupPolicy.MOUNT_LABEL + "/db");
        Map.of(
                        file.replace("@daily", "often"),
                        "invalid `schedule`",
                        file.replace("false", "true"),
                        "a mapping or `false`",
                        file.replace("/srv/db,", "/,"),
                        "cannot be backed up",
                        file.replace("bind, source: /srv/db", "volume"),
                        "only a bind mount")
                .forEach((invalid, message) -> assertThat(load(ComposeDialect.STACKCTL, invalid)
                                .diagnostics()
                                .all())
                        .anyMatch(found -> found.message().contains(message)));
    }

    @Test
    void dockerIgnoresEvenAnInvalidPolicy() {
        assertThat(services(ComposeDialect.DOCKER_STACK, FILE.replace("schedule", "when"))
                        .getFirst()
                        .labels()
                        .keySet())
                .noneMatch(key -> key.contains("backup"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "@daily"            | often                           | 6  | invalid `schedule`
            schedule: "@daily"  | timezone: UTC                   | 6  | requires a `schedule`
            repository: far     | timezone: Mars                  | 6  | invalid `timezone`
            repository: far     | repository: a;b                 | 6  | invalid `repository`
            repository: far     | max_pause: 1s                   | 6  | max_pause
            daily: 2            | daily: 0                        | 6  | invalid `daily`
            daily: 2            | dayly: 2                        | 6  | dayly
            dump, "it's; $$x", 1 | ' '                            | 6  | requires a `command`
            image: postgres     | deploy: {mode: global-job}      | 6  | a job cannot
            max_pause: 1m       | max_pause: 6m                   | 1  | invalid `max_pause`
            max_pause: 1m       | max_pause: long                 | 1  | duration
            fallback: live      | fallback: maybe                 | 1  | fallback
            x-backup: false     | x-backup: true                  | 11 | a mapping or `false`
            data: {             | data: {x-disposable: true,      | 9  | is disposable
            data: {             | data: {driver: nfs,             | 9  | uses a volume plugin
            data: {             | data: {driver_opts: {device: a}, | 9 | uses a volume plugin
            outside:/outside    | /outside                        | 10 | has no effect
            """)
    void aProblemIsReportedAtItsLine(String valid, String invalid, int line, String message) {
        assertThat(load(ComposeDialect.STACKCTL, FILE.replace(valid, invalid))
                        .diagnostics()
                        .all())
                .anySatisfy(found -> {
                    assertThat(found.message()).contains(message);
                    assertThat(found.span().orElseThrow().line()).isEqualTo(line);
                });
    }

    private static ComposeLoader.Loaded load(ComposeDialect dialect, String... texts) {
        var files = new TreeMap<String, String>();
        for (var text : texts) {
            files.put(files.size() + ".yaml", text);
        }
        return ComposeLoader.load(
                List.copyOf(files.keySet()), Environment.of(Map.of()), MemoryFiles.of(files), dialect);
    }

    private static List<ServiceSpec> services(ComposeDialect dialect, String... texts) {
        var loaded = load(dialect, texts);
        assertThat(loaded.file()).as("%s", loaded.diagnostics().all()).isPresent();
        return StackConverter.convert("demo", loaded.file().orElseThrow(), MemoryFiles.of(Map.of()), dialect)
                .stack()
                .orElseThrow()
                .services();
    }
}
