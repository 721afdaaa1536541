package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.spec.Mode;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.StandbyPolicy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StandbyExtensionTest {
    private static final String FILE = """
            services:
              db: {image: postgres, volumes: [data:/data, logs:/logs]}
              reader: {image: app, volumes: ["data:/in:ro"]}
              rotate: {image: app, volumes: [logs:/logs], deploy: {mode: replicated-job}}
              web: {image: app, volumes: [certs:/certs]}
            volumes:
              data: {x-standby: {interval: 2m, failover: auto}}
              logs:
              certs: {external: true, x-standby: {lease: "${LEASE:-false}", wait: 0s}}
            """;
    private static final String DATA = StandbyPolicy.LABEL + "/data";

    @ParameterizedTest
    @EnumSource(names = {"STACKCTL", "PROJECT"})
    void policiesBecomeServiceLabels(ComposeDialect dialect) {
        var services = services(dialect, FILE);

        assertThat(services.getFirst().labels())
                .containsEntry(DATA, "interval=120s; failover=auto; max_age=360s; wait=30s; lease=true");
        assertThat(services.getLast().labels())
                .containsEntry(
                        StandbyPolicy.LABEL + "/certs",
                        "interval=60s; failover=manual; max_age=300s; wait=0s; lease=false");
        assertThat(services(dialect, FILE.replace("2m", "1m")).getFirst().keepsTasksOf(services.getFirst()))
                .isTrue();
        assertThat(services(
                        dialect,
                        ConfigPrinter.printReplaced(
                                load(dialect, FILE).file().orElseThrow().tree())))
                .isEqualTo(services);
    }

    @Test
    void everyWriterOfTheGroupAndItsOneOffTasksGetALease() {
        var leased = services(ComposeDialect.STACKCTL, FILE, "services: {db: {x-lease: 1m}}").stream()
                .filter(spec -> spec.timings().lease().isPresent())
                .toList();

        assertThat(leased)
                .map(spec -> spec.name() + " "
                        + spec.timings().lease().orElseThrow().time().toSeconds())
                .containsExactly("demo_db 60", "demo_rotate 20");
        for (ServiceSpec spec : leased) {
            var run = RunOnce.like(spec, "run", spec.container().command(), new Mode.Replicated(1));
            assertThat(run.timings().lease()).isEqualTo(spec.timings().lease());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STACKCTL", "PROJECT"})
    void aLaterFileReplacesAWholePolicy(ComposeDialect dialect) {
        assertThat(services(dialect, FILE, "volumes: {data: {x-standby: {}}}")
                        .getFirst()
                        .labels()
                        .get(DATA))
                .startsWith("interval=60s; failover=manual");
        assertThat(services(dialect, FILE, "volumes: {data: {x-standby: false}, certs: {x-standby: false}}"))
                .isEqualTo(services(dialect, FILE.replace("x-standby", "x-other")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user: a | x-standby: true | 2 | must be a mapping
            user: a | x-standby: {interval: 1s} | 2 | interval must be from 5s
            user: a | x-standby: {wait: -1s} | 2 | wait must be a whole
            user: a | x-standby: {max_age: 1m} | 2 | longer than the interval
            user: a | x-standby: {failover: always} | 2 | failover
            user: a | x-standby: {intervall: 1m} | 2 | intervall
            user: a | x-standby: {}, driver: nfs | 1 | volume plugin
            user: a | x-standby: {}, x-disposable: true | 1 | is disposable
            user: a | x-standby: {}, name: "d-{{.Node.ID}}" | 1 | depends on a node
            deploy: {mode: global} | x-standby: {} | 1 | a global service
            deploy: {replicas: 2} | x-standby: {} | 1 | separate volumes
            deploy: {update_config: {order: start-first}} | x-standby: {} | 1 | lease: false
            deploy: {labels: {io.stackctl.standby./x: wait=1s}} | name: d | 1 | no named volume is mounted at /x
            deploy: {labels: {io.stackctl.standby./data: a=b}} | name: d | 1 | unknown option a
            """)
    void aStandbyThatCannotWorkIsAnErrorWithItsPlace(String service, String volume, int line, String text) {
        var loaded = load(ComposeDialect.STACKCTL, file(service, volume));
        var converted = loaded.file()
                .map(file -> StackConverter.convert("demo", file, MemoryFiles.of(Map.of()), ComposeDialect.STACKCTL));

        assertThat(converted.flatMap(StackConverter.Converted::stack)).isEmpty();
        assertThat(converted
                        .map(StackConverter.Converted::diagnostics)
                        .orElse(loaded.diagnostics())
                        .all())
                .anySatisfy(found -> {
                    assertThat(found.toString()).contains(text);
                    assertThat(found.span().orElseThrow().line()).isEqualTo(line);
                });
    }

    @Test
    void replicasMayHaveAVolumeEachOrShareOneInAProject() {
        String replicas = "deploy: {replicas: 2}";

        assertThat(services(ComposeDialect.STACKCTL, file(replicas, "x-standby: {}, name: 'd-{{.Task.Slot}}'"))
                        .getFirst()
                        .labels())
                .containsKey(DATA);
        assertThat(services(ComposeDialect.PROJECT, file(replicas, "x-standby: {}"))
                        .getFirst()
                        .labels())
                .containsKey(DATA);
    }

    @Test
    void anExportKeepsThePoliciesAndTheLeaseOfAJob() {
        var services = services(ComposeDialect.STACKCTL, FILE);
        var stack = new StackSpec("demo", services, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

        assertThat(services(
                        ComposeDialect.STACKCTL, StackExport.of(stack).file().toString()))
                .zipSatisfy(services, (exported, original) -> {
                    assertThat(exported.labels()).isEqualTo(original.labels());
                    assertThat(exported.timings()).isEqualTo(original.timings());
                });
    }

    private static String file(String service, String volume) {
        return "services: {db: {image: app, volumes: [data:/data], %s}}\nvolumes: {data: {%s}}"
                .formatted(service, volume);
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
