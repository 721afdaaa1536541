package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergerTest {
    @ParameterizedTest(name = "{0} + {1} = {2}")
    @CsvSource(
            delimiter = '|',
            value = {
                "command: a b | command: a c | command: [a, c]",
                "command: a b | command: [] | command: [a, b]",
                "environment: {A: 1, B: 2} | environment: [B=3] | environment: {A: 1, B: 3}",
                "cap_add: [A] | cap_add: [B] | cap_add: [A, B]",
                "read_only: true | read_only: false | read_only: true",
                "deploy: {replicas: 3} | deploy: {replicas: 0} | deploy: {replicas: 0}",
                "ports: ['8080:80'] | ports: ['8080:81', '7070:80'] | ports: ['7070:80', '8080:81']",
                "volumes: ['aa:/x', 'bb:/y'] | volumes: ['cc:/x'] | volumes: ['cc:/x', 'bb:/y']",
                "networks: {n: {aliases: [a]}} | networks: {n: {aliases: [b]}, m: {}} | networks: {n: {aliases: [b]}, m: {}}",
                "ulimits: {nofile: {soft: 1, hard: 2}} | ulimits: {nofile: 5} | ulimits: {nofile: 5}",
                "logging: {driver: a, options: {x: y}} | logging: {driver: b} | logging: {driver: b}",
                "logging: {driver: a, options: {x: y}} | logging: {options: {z: w}} | logging: {driver: a, options: {x: y, z: w}}",
                "healthcheck: {test: [CMD, a]} | healthcheck: {test: [CMD, b]} | healthcheck: {test: [CMD, a, CMD, b]}"
            })
    void aLaterFileLiesOverAnEarlierOne(String base, String over, String expected) {
        assertThat(print(service(base), service(over))).isEqualTo(print(service(expected)));
    }

    @ParameterizedTest(name = "{0} + {1} = {2}")
    @CsvSource(
            delimiter = '|',
            value = {
                "volumes: {v: {driver_opts: {type: nfs}}} | volumes: {v: {name: n}} | volumes: {v: {driver_opts: {type: nfs}, name: n}}",
                "volumes: {v: {driver_opts: {a: 1, b: 2}}} | volumes: {v: {driver_opts: {b: 3}}} | volumes: {v: {driver_opts: {a: 1, b: 3}}}",
                "volumes: {v: {driver: a, driver_opts: {x: y}}} | volumes: {v: {driver: b}} | volumes: {v: {driver: b}}",
                "volumes: {v: {external: true}} | volumes: {v: {name: n}} | volumes: {v: {external: true, name: n}}",
                "volumes: {v: {external: true, name: n}} | volumes: {v: } | volumes: {v: {external: true, name: n}}",
                "volumes: {v: {driver: a, name: n}} | volumes: {v: {external: true}} | volumes: {v: {external: true, name: n}}",
                "volumes: {v: {external: true, name: n}} | volumes: {v: {external: false}} | volumes: {v: {}}",
                "volumes: {v: {external: true}} | volumes: {v: {driver: local}} | volumes: {v: {driver: local}}",
                "volumes: {v: {external: true}} | volumes: {v: {labels: [a=b]}} | volumes: {v: {external: true}}",
                "networks: {n: {internal: true}} | networks: {n: {attachable: true}} | networks: {n: {internal: true, attachable: true}}",
                "networks: {n: {external: {name: a}}} | networks: {n: {name: b}} | networks: {n: {external: true, name: b}}",
                "networks: {n: {ipam: {config: [{subnet: 10.1.0.0/24}]}}} | networks: {n: {name: b}} | networks: {n: {name: b, ipam: {config: [{subnet: 10.1.0.0/24}]}}}",
                "networks: {n: {ipam: {config: [{subnet: 10.1.0.0/24}]}}} | networks: {n: {ipam: {config: [{subnet: 10.2.0.0/24}]}}} | networks: {n: {ipam: {config: [{subnet: 10.2.0.0/24}]}}}",
                "secrets: {s: {external: true}} | secrets: {s: {name: n}} | secrets: {s: {external: true, name: n}}",
                "secrets: {s: {external: true, name: n}} | secrets: {s: {file: ./f}} | secrets: {s: {file: ./f}}",
                "secrets: {s: {file: ./f, labels: [a=b]}} | secrets: {s: {name: n}} | secrets: {s: {file: ./f, labels: [a=b], name: n}}",
                "configs: {s: {file: ./f, template_driver: golang}} | configs: {s: {content: x}} | configs: {s: {content: x, template_driver: golang}}",
                "configs: {s: {file: ./f}} | configs: {s: {external: true}} | configs: {s: {external: true}}"
            })
    void aLaterObjectLiesOverAnEarlierOne(String base, String over, String expected) {
        assertThat(print(file(base), file(over))).isEqualTo(print(file(expected)));
    }

    @Test
    void dockerPutsALaterObjectInThePlaceOfAnEarlierOne() {
        ComposeLoader.MergedFiles loaded = load(
                ComposeDialect.DOCKER_STACK,
                file("volumes: {v: {driver_opts: {type: nfs}}}"),
                file("volumes: {v: {name: n}}"));

        assertThat(ConfigPrinter.print(loaded.tree().orElseThrow())).doesNotContain("nfs");
    }

    @Test
    void aVolumeThatWasThereAndIsCreatedAfterAllGivesAWarning() {
        ComposeLoader.MergedFiles loaded =
                load(file("volumes: {v: {external: true}}"), file("volumes: {v: {driver: local}}"));

        assertThat(loaded.diagnostics().all()).singleElement().satisfies(warning -> {
            assertThat(warning.code()).isEqualTo(Code.IGNORED_KEY);
            assertThat(warning.span().orElseThrow()).hasToString("a.yml:2:15");
        });
    }

    @Test
    void entriesOfOneFileDoNotReplaceEachOther() {
        String ports = "ports: ['53:53/tcp', '53:53/udp', '80', '81']";

        assertThat(print(service(ports), service("tty: true")))
                .contains("protocol: tcp", "protocol: udp", "target: 80", "target: 81");
        assertThat(print(service("ports: ['53:54']"), service(ports))).isEqualTo(print(service(ports), service("")));
        assertThat(load(service(ports), service("tty: true")).diagnostics().all())
                .isEmpty();
    }

    @Test
    void anEntryThatDockersRulesLoseGivesAWarning() {
        ComposeLoader.MergedFiles loaded =
                load(ComposeDialect.DOCKER_STACK, service("ports: ['53:53/tcp', '53:53/udp']"), service("tty: true"));

        assertThat(loaded.diagnostics().all()).extracting(Diagnostic::code).containsExactly(Code.COLLAPSED_ENTRY);
    }

    @Test
    void theRemedyForALostEntryKeepsIt() {
        String ports = "ports: ['443:443/tcp', '443:443/udp']";

        assertThat(load(ComposeDialect.DOCKER_STACK, service(ports), service("tty: true"))
                        .diagnostics()
                        .warnings()
                        .getFirst()
                        .label())
                .contains("to keep both, list `ports` only in the last file that defines this service");
        assertThat(load(ComposeDialect.DOCKER_STACK, service("tty: true"), service(ports))
                        .diagnostics()
                        .all())
                .isEmpty();
    }

    @Test
    void anEntryThatDiffersOnlyInSpellingIsNotLost() {
        var loaded = load(service("ports: ['[::1]:80:80', '[0:0:0:0:0:0:0:1]:80:80']"), service("tty: true"));

        assertThat(loaded.diagnostics().all()).isEmpty();
    }

    @Test
    void anErrorIsShownInTheFileThatCausedIt() {
        ComposeLoader.MergedFiles loaded = load(service("tty: true"), service("tyy: true"));

        assertThat(loaded.diagnostics().errors())
                .singleElement()
                .satisfies(error -> assertThat(error.span().orElseThrow()).hasToString("b.yml:4:5"));
    }

    private static String file(String section) {
        return "services: {s: {image: x}}\n" + section + "\n";
    }

    private static String service(String attribute) {
        return "services:\n  s:\n    image: x\n    " + attribute + "\n";
    }

    private static String print(String... files) {
        return ConfigPrinter.print(load(files).tree().orElseThrow());
    }

    private static ComposeLoader.MergedFiles load(String... files) {
        return load(ComposeDialect.STACKCTL, files);
    }

    private static ComposeLoader.MergedFiles load(ComposeDialect dialect, String... files) {
        MemoryFiles memory = MemoryFiles.of(
                files.length == 1 ? Map.of("a.yml", files[0]) : Map.of("a.yml", files[0], "b.yml", files[1]));
        List<String> names = files.length == 1 ? List.of("a.yml") : List.of("a.yml", "b.yml");
        return ComposeLoader.loadForDisplay(names, Environment.of(Map.of()), memory, true, dialect);
    }
}
