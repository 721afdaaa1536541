package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DependenciesTest {
    private static final String BOTH_FORMS = """
            services:
              web:
                image: web
                depends_on:
                  db: {condition: service_healthy}
                  migration: {condition: service_completed_successfully, restart: true}
                  queue: {required: false}
              worker: {image: worker, depends_on: [db, web]}
              db: {image: db}
              migration: {image: migration}
            """;

    @Test
    void bothFormsReachTheSpec() {
        assertThat(dependencies(BOTH_FORMS, ComposeDialect.STACKCTL, "web"))
                .contains(new Dependencies(new TreeMap<>(Map.of(
                        "db", Condition.HEALTHY, "migration", Condition.COMPLETED, "queue", Condition.STARTED))));
        assertThat(dependencies(BOTH_FORMS, ComposeDialect.STACKCTL, "worker"))
                .contains(new Dependencies(new TreeMap<>(Map.of("db", Condition.STARTED, "web", Condition.STARTED))));
        assertThat(dependencies(BOTH_FORMS, ComposeDialect.STACKCTL, "db")).isEmpty();
    }

    @Test
    void onlyWhatIsNotHonoredIsReported() {
        ComposeLoader.Loaded loaded = load(BOTH_FORMS, ComposeDialect.STACKCTL);

        assertThat(loaded.diagnostics().notes()).isEmpty();
        assertThat(loaded.diagnostics().warnings())
                .extracting(Diagnostic::message)
                .containsExactly("`restart` of a dependency has no effect in a stack");
    }

    @Test
    void inAProjectRestartBecomesALabelBesideTheOthers() {
        String text = """
                services:
                  web:
                    image: web
                    deploy: {labels: [team=shop]}
                    depends_on:
                      db.main: {condition: service_started, restart: true}
                      cache: {condition: service_started, restart: "true"}
                      queue: {condition: service_started, restart: false}
                  db.main: {image: db}
                  cache: {image: cache}
                  queue: {image: queue}
                """;
        ComposeLoader.Loaded loaded = load(text, ComposeDialect.PROJECT);

        assertThat(loaded.diagnostics().warnings())
                .noneMatch(warning -> warning.message().contains("restart"));
        assertThat(StackConverter.convert(
                                "demo", loaded.file().orElseThrow(), MemoryFiles.of(Map.of()), ComposeDialect.PROJECT)
                        .stack()
                        .orElseThrow()
                        .services())
                .filteredOn(spec -> spec.name().equals("demo_web"))
                .singleElement()
                .satisfies(spec -> assertThat(spec.labels())
                        .containsEntry("io.stackctl.restart-with", "cache,db-main")
                        .containsEntry("team", "shop"));
    }

    @Test
    void dockerStartsAllAtOnce() {
        String list = "services: {web: {image: web, depends_on: [db]}, db: {image: db}}";

        assertThat(dependencies(list, ComposeDialect.DOCKER_STACK, "web")).isEmpty();
        assertThat(load(list, ComposeDialect.DOCKER_STACK).diagnostics().warnings())
                .extracting(Diagnostic::code)
                .containsExactly(Code.IGNORED_KEY);
    }

    @Test
    void aServiceThatIsNotThereIsReportedWithTheOneThatWasMeant() {
        Diagnostic warning = load(
                        "services: {web: {image: web, depends_on: [dbs]}, db: {image: db}}", ComposeDialect.STACKCTL)
                .diagnostics()
                .warnings()
                .getFirst();

        assertThat(warning.code()).isEqualTo(Code.IGNORED_DEPENDENCY);
        assertThat(warning.label()).contains("did you mean `db`?");
    }

    @Test
    void eachStepOfACycleIsReportedAndNoOther() {
        List<String> reported = load("""
                        services:
                          a: {image: a, depends_on: [b, e]}
                          b: {image: b, depends_on: [c]}
                          c: {image: c, depends_on: [a]}
                          d: {image: d, depends_on: [a, d]}
                          e: {image: e}
                        """, ComposeDialect.STACKCTL).diagnostics().warnings().stream()
                .map(Diagnostic::message)
                .toList();

        assertThat(reported)
                .containsExactly(
                        "services `a` and `b` depend on each other",
                        "services `b` and `c` depend on each other",
                        "services `c` and `a` depend on each other",
                        "service `d` depends on itself");
    }

    @Test
    void aListAndAMappingOfTwoFilesBecomeOneMapping() {
        Files files = MemoryFiles.of(Map.of(
                "a.yaml", "services: {web: {image: web, depends_on: [db]}, db: {image: db}}",
                "b.yaml", "services: {web: {depends_on: {db: {condition: service_healthy}}}}"));
        ComposeLoader.MergedFiles shown = ComposeLoader.loadForDisplay(
                List.of("a.yaml", "b.yaml"), Environment.of(Map.of()), files, true, ComposeDialect.STACKCTL);

        assertThat(ConfigPrinter.print(shown.tree().orElseThrow())).contains("""
                    depends_on:
                      db:
                        condition: service_healthy
                """);
    }

    private static Optional<Dependencies> dependencies(String text, ComposeDialect dialect, String service) {
        ComposeLoader.Loaded loaded = load(text, dialect);
        return StackConverter.convert("demo", loaded.file().orElseThrow(), MemoryFiles.of(Map.of()), dialect)
                .stack()
                .orElseThrow()
                .services()
                .stream()
                .filter(spec -> spec.name().equals("demo_" + service))
                .findFirst()
                .orElseThrow()
                .dependencies();
    }

    private static ComposeLoader.Loaded load(String text, ComposeDialect dialect) {
        return ComposeLoader.load(
                List.of("compose.yaml"),
                Environment.of(Map.of()),
                MemoryFiles.of(Map.of("compose.yaml", text)),
                dialect);
    }
}
