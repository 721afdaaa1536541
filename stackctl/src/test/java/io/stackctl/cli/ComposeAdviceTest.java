package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.stackctl.cli.framework.CommandContext;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the usage errors say about the commands and flags of Compose 5.5. */
@Tag("slow")
class ComposeAdviceTest {
    private static final String ADVICE = "(?s).*(Write instead:|Leave this step out|Compose's |Here, ).*";

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '"', textBlock = """
            -f a.yml -f b.yml up -d ~ stackctl up -c a.yml -c b.yml -d --project
            up -d --file=a.yml web db ~ stackctl up -d -c a.yml --project --service web --service db
            compose up -dV ~ stackctl up -d -V --project
            --context prod -p shop --env-file e up ~ COMPOSE_PROJECT_NAME=shop stackctl up --context prod --env-file e --project
            up -d --wait --wait-timeout 90 --remove-orphans ~ stackctl up --timeout 90s --prune --project
            up -c a.yml --remove-orphans demo ~ stackctl up -c a.yml --prune demo
            up --project --pull missing ~ stackctl up --project --resolve-image changed
            up -d --timeout 30 ~ stackctl up -d --project
            --context prod -f a.yml up --scale web=3 ~ COMPOSE_FILE=a.yml stackctl scale --context prod web=3
            up -d --always-recreate-deps web ~ stackctl up -d --force-recreate --project --service web
            --dry-run up -d ~ stackctl diff --project
            -f a.yml deploy demo ~ stackctl deploy -c a.yml demo
            -f a.yml -f b.yml logs -f web ~ COMPOSE_FILE=a.yml:b.yml stackctl logs -f web
            -f $a.yml ps -a ~ COMPOSE_FILE='$a.yml' stackctl ps -a
            -f a.yml pull -q web ~ stackctl up -c a.yml --project
            build --build-arg A=1 --no-cache ~ stackctl up --project
            push ~ stackctl up --project --push
            kill -s HUP web ~ stackctl stop web
            volumes ~ stackctl volume ls
            config --services ~ stackctl config --project | yq -r '.services // {} | keys | .[]'
            -f a.yml config -q ~ stackctl validate -c a.yml --project
            exec --index 2 -T web ls -l ~ stackctl exec -T web.2 COMMAND
            cp --index 2 web:/a . ~ stackctl cp web.2:/a .
            down --remove-orphans ~ stackctl down
            down -c a.yml demo ~ COMPOSE_FILE=a.yml stackctl down demo
            down -c a.yml -v ~ COMPOSE_FILE=a.yml stackctl down -v
            exec --compose-file=a.yml web ls ~ COMPOSE_FILE=a.yml stackctl exec web COMMAND
            up --remove-orphans web ~ stackctl up --project --service web
            up --no-deps --always-recreate-deps web ~ stackctl up --no-deps --force-recreate --project --service web
            up --project --always-recreate-deps ~ stackctl up --project --force-recreate
            up -c a.yml --scale web=3 demo ~ COMPOSE_FILE=a.yml stackctl scale demo_web=3
            -f a.yml -f b.yml -f a.yml up ~ stackctl up -c a.yml -c b.yml -c a.yml --project
            """)
    void theErrorHasTheLineToWriteInstead(String line, String instead) {
        assertThat(refused(line).lines()).contains("  " + instead);
    }

    /** Each entry has a command with its arguments, and then the flags that only Compose has. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "up: --abort-on-container-exit --abort-on-container-failure --always-recreate-deps --attach=a "
                        + "--attach-dependencies --exit-code-from=a --menu --no-attach=a --no-build "
                        + "--no-color --no-log-prefix --no-recreate --no-start --pull=always --quiet-build --quiet-pull "
                        + "--remove-orphans --scale=a=2 -t5 --timestamps --wait --wait-timeout=5 -w --watch -y --yes "
                        + "--all-resources --ansi=never --compatibility --dry-run -fa --parallel=1 --project-directory=a -pa",
                "down: --remove-orphans --rmi=all -t5 --dry-run",
                "ps: --orphans --services --status=running",
                "logs web: --index=1 --no-color --no-log-prefix",
                "exec web sh: -d --detach --index=1",
                "run web: --cap-add=a --cap-drop=a --env-from-file=a -la -p80 --pull=always -q "
                        + "--quiet-build --quiet-pull --remove-orphans -P --use-aliases -va:/a",
                "config: --environment --format=json --hash=a --images --lock-image-digests --models --networks "
                        + "--no-consistency --no-env-resolution --no-interpolate --no-normalize --no-path-resolution "
                        + "-oa --profiles -q --resolve-image-digests --services --variables --volumes",
                "restart: -t5",
                "stop: -t5",
                "start: --wait --wait-timeout=5",
                "rm: -f -s",
                "cp web:/a .: --all -a -L --index=1",
                "events: --json",
                "ls: -a --filter=a -q",
                "scale web=1: --no-deps",
                "attach web: --index=1 --sig-proxy",
                "version: -fjson --short",
                "export web: -oa --index=1"
            })
    void everyFlagOfComposeGetsAdviceThatParses(String entry) {
        String[] parts = entry.split(": ", 2);
        for (String flag : parts[1].split(" ", -1)) {
            assertValidAdvice(parts[0].replaceFirst("^\\w+", "$0 " + flag));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bridge", "build", "commit", "create", "images", "kill", "pause", "port", "publish", "pull", "push",
                "stats", "unpause", "volumes", "wait", "watch"
            })
    void everyCommandOfComposeGetsAdviceThatParses(String command) {
        assertValidAdvice(command);
        assertValidAdvice("-f a.yml --profile ops --progress plain " + command + " web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm -f", "rm -fsv web", "-f a.yml rm", "--dry-run down", "down -t 5 web", "up --no-start"})
    void noLineIsOfferedThatWouldDoMoreThanWasAsked(String line) {
        assertThat(refused(line)).matches(ADVICE).doesNotContain("\n  ");
    }

    @ParameterizedTest
    @CsvSource({
        "up -d, up -d --project",
        "up -d web, up -d --project --service web",
        "up a b, up --project --service a --service b",
        "up -d --no-deps --env-file prod.env --profile ops web, up -d --no-deps --env-file prod.env --profile ops --project --service web",
        "up --no-deps, up --project",
        "up --prune web, up --project --service web",
        "stack up web, up --project --service web",
        "up --service web staging, up --service web --project staging",
        "diff --profile ops, diff --profile ops --project"
    })
    void upWithoutFilesIsShownWithProject(String line, String instead) {
        try (var cluster = new FakeCluster()) {
            var run = CommandRun.of(cluster, line.split(" ", -1));
            assertThat(run.err()).contains("run: stackctl " + instead + "\n");
            assertThat(run.code()).isEqualTo(1);
            assertThat(cluster.deploys).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "down web, stop --context prod SERVICE",
        "up --no-recreate, start --context prod",
        "build, run --build --context prod SERVICE"
    })
    void anAlternativeCommandHasTheSameClusterAndFiles(String line, String other) {
        assertThat(refused("--context prod -f a.yml " + line)).endsWith(": COMPOSE_FILE=a.yml stackctl " + other);
    }

    @Test
    void aPreviewIsNotFollowedByAChange() {
        assertThat(refused("up --dry-run --scale web=3")).contains("diff").doesNotContain("stackctl scale");
    }

    @ParameterizedTest
    @ValueSource(strings = {"up --wait --fast", "-f", "-f a.yml", "-f a.yml nothing", "service ls --dry-run", "up -t"})
    void aLineThatComposeWouldRefuseTooGetsNoAdvice(String line) {
        assertThat(refused(line)).doesNotMatch(ADVICE);
    }

    @Test
    void theAdviceRepeatsNoValueThatMayBeAPassword() {
        assertThat(refused("-f a.yml exec -e KEY=hunter2 db login hunter2"))
                .contains("-e KEY=VALUE db COMMAND")
                .doesNotContain("hunter2");
    }

    private static void assertValidAdvice(String line) {
        String error = refused(line);
        assertThat(error).as(line).matches(ADVICE);
        for (String advised : error.lines()
                .filter(each -> each.startsWith("  ") || each.matches(".*(run|use): .*stackctl .*"))
                .toList()) {
            String[] words = Stream.of(advised.replace("'", "").split(" "))
                    .dropWhile(word -> !word.equals("stackctl"))
                    .skip(1)
                    .takeWhile(word -> !List.of("|", ">").contains(word))
                    .toArray(String[]::new);
            assertThatCode(() -> Stackctl.createParser(CommandContext.ofProcess(), words)
                            .parseArgs(words))
                    .as(advised)
                    .doesNotThrowAnyException();
        }
    }

    /** Returns the error without the usage that follows it. */
    private static String refused(String line) {
        var run = CommandRun.withoutDaemon(line.split(" ", -1));
        assertThat(run.code()).as(line).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).as(line).contains("\n\nUsage:");
        return run.err().substring(0, run.err().indexOf("\n\nUsage:"));
    }
}
