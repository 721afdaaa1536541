package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContextCommandsTest {
    @TempDir
    private Path directory = Path.of("");

    /** Runs without a daemon, so the error shows which address was selected. */
    private CommandRun run(Map<String, String> variables, String... arguments) {
        var environment = new HashMap<>(variables);
        environment.put("STACKCTL_CONFIG", directory.toString());
        return CommandRun.withoutDaemonIn(environment, arguments);
    }

    private CommandRun run(String line) {
        return run(Map.of(), line.split(" ", -1));
    }

    private void create() {
        var run = run("context create production --host ssh://root@manager1:2222 --description main");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).isEqualTo("production\n");
        assertThat(run.err()).isEqualTo("Successfully created context \"production\"\n");
    }

    @Test
    void aContextThatIsUsedIsTheHostOfTheCommandsToCome() {
        create();
        assertThat(run("ls").err()).startsWith("no daemon at unix:///run/stackctl/stackctl.sock");
        assertThat(run("context use production").out()).isEqualTo("production\n");
        assertThat(run("ls").err()).startsWith("no daemon at ssh://root@manager1:2222");
        assertThat(run("context show").out()).isEqualTo("production\n");
        assertThat(run("context use default").code()).isZero();
        assertThat(run("ls").err()).startsWith("no daemon at unix:///run/stackctl/stackctl.sock");
    }

    @Test
    void aFlagWinsOverTheEnvironmentAndThatOverWhatIsUsed() {
        create();
        assertThat(run("context create other --host unix:///o.sock").code()).isZero();
        assertThat(run("context use other").code()).isZero();
        var host = Map.of("STACKCTL_HOST", "unix:///h.sock");
        var both = Map.of("STACKCTL_HOST", "unix:///h.sock", "STACKCTL_CONTEXT", "production");
        assertThat(run(host, "ls").err()).startsWith("no daemon at unix:///h.sock");
        assertThat(run(both, "ls").err()).startsWith("no daemon at ssh://root@manager1:2222");
        assertThat(run(both, "--context", "other", "ls").err()).startsWith("no daemon at unix:///o.sock");
        assertThat(run(both, "-H", "unix:///f.sock", "ls").err()).startsWith("no daemon at unix:///f.sock");
        assertThat(run(host, "context", "show").out()).isEqualTo("default\n");
        assertThat(run(both, "context", "show").out()).isEqualTo("production\n");
        assertThat(run(host, "context", "use", "production").err())
                .contains("STACKCTL_HOST environment variable overrides");
        assertThat(run("-H unix:///f.sock --context other ls").err())
                .startsWith("conflicting options: cannot specify both --host and --context");
    }

    @Test
    void showWarnsOnlyWhileTheHostVariableDecidesWhereCommandsGo() {
        create();
        var host = Map.of("STACKCTL_HOST", "unix:///h.sock");
        var both = Map.of("STACKCTL_HOST", "unix:///h.sock", "STACKCTL_CONTEXT", "production");

        var shown = run(host, "context", "show");
        assertThat(shown.code()).isZero();
        assertThat(shown.out()).isEqualTo("default\n");
        assertThat(shown.err()).contains("STACKCTL_HOST environment variable overrides the active context");

        assertThat(run("context show").err()).isEmpty();
        assertThat(run(both, "context", "show").err()).isEmpty();
        assertThat(run(host, "--context", "default", "context", "show").err()).isEmpty();
        assertThat(run(host, "-H", "unix:///f.sock", "context", "show").err()).isEmpty();
    }

    @Test
    void theyAreListedAndInspected() {
        create();
        assertThat(run("context use production").code()).isZero();
        assertThat(run("context ls").out().lines().map(line -> line.replaceAll(" {2,}", "|")))
                .containsExactly(
                        "NAME|DESCRIPTION|ENDPOINT|CERTIFICATE",
                        "default|The local daemon|unix:///run/stackctl/stackctl.sock|",
                        "production *|main|ssh://root@manager1:2222|");
        assertThat(run("context ls -q").out()).isEqualTo("default\nproduction\n");
        assertThat(run(Map.of(), "context", "inspect", "--format", "{{.Endpoint}} {{.Current}}")
                        .out())
                .isEqualTo("ssh://root@manager1:2222 true\n");
    }

    @Test
    void oneThatIsUsedIsRemovedOnlyByForceAndLeavesTheDefault() {
        create();
        assertThat(run("context use production").code()).isZero();
        var refused = run("context rm production");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).isEqualTo("context \"production\" is in use, set -f flag to force remove\n");
        assertThat(run("context rm -f production").out()).isEqualTo("production\n");
        assertThat(run("context show").out()).isEqualTo("default\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '~',
            value = {
                "context create production --host unix:///x.sock ~ context \"production\" already exists",
                "context create default --host unix:///x.sock ~ \"default\" is a reserved context name",
                "context create ../up --host unix:///x.sock ~ context name \"../up\" is invalid",
                "context create fresh --host tcp://m1 ~ a tcp:// host needs a client certificate: request one from a manager with --certificate-from ssh://",
                "context create fresh --host tcp://m1 --certificate none.pem ~ client certificate file none.pem does not exist",
                "context create fresh --host ssh://m1 --certificate x.pem ~ a client certificate applies only to tcp:// hosts, but the host",
                "context create fresh --host ssh://m1 --certificate-from ssh://m1 ~ a client certificate applies only to tcp:// hosts",
                "context create fresh --host tcp://m1 --certificate x --certificate-from y ~ conflicting options: cannot",
                "context create fresh --host tcp://m1 --certificate-from z ~ invalid host z",
                "context create fresh --host tcp://m1 --certificate-from ssh://m1 --valid x ~ --valid x: expected a duration such as",
                "context create fresh --host tcp://m1 --certificate-from ssh://m1 ~ no daemon at ssh://m1",
                "context create fresh --host tcp://m1:0 ~ invalid host tcp://m1:0",
                "context create fresh --host tcp://m1:99999 ~ invalid host tcp://m1:99999",
                "context create fresh --host tcp://a/b ~ invalid host tcp://a/b",
                "context update none --description x ~ context \"none\" does not exist",
                "context update default --description x ~ \"default\" is a reserved context name",
                "context update production --renew ~ context \"production\" has no client certificate to renew",
                "context update production --host tcp://m1 ~ a tcp:// host needs a client certificate",
                "--host ssh://m1 --certificate x.pem ls ~ --certificate applies only to tcp:// hosts, but the host is ssh://m1",
                "swarm client create ci --valid forever ~ --valid forever: expected a duration such as 12h or 90d",
                "context create fresh ~ specify the context's host",
                "context create fresh --host http://x ~ invalid host http://x",
                "context create fresh --host ssh://-oProxyCommand=x ~ invalid host ssh://-oProxyCommand=x",
                "context create fresh --host ssh://a,tcp://b ~ invalid host list ssh://a,tcp://b",
                "context create fresh --host ssh://a, ~ invalid host ssh://a,",
                "context create fresh --host ssh://a@-b ~ invalid host ssh://a@-b",
                "context create fresh --host ssh://a:99999 ~ invalid host ssh://a:99999",
                "context use none ~ context \"none\" does not exist",
                "context rm none ~ context \"none\" does not exist",
                "context rm default ~ \"default\" is a reserved context name",
                "context inspect none ~ context \"none\" does not exist",
                "--context none ls ~ context \"none\" does not exist",
            })
    void errorsExitWithCode1AndAPlainText(String line, String text) {
        create();
        var run = run(line);
        assertThat(run.err()).startsWith(text);
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void aHostByTcpHasThePortOfManagersAndTheCertificateThatIsNamedFirst() {
        assertThat(run("--host tcp://m1 ls").err()).startsWith("no daemon at tcp://m1:2377");
        assertThat(run("--host tcp://[fd00::1]:99 ls").err()).startsWith("no daemon at tcp://[fd00::1]:99");
        var host = Map.of("STACKCTL_HOST", "tcp://m1", "STACKCTL_CERTIFICATE", "/ci.pem");
        assertThat(run(host, "ls").err()).contains("tcp://m1:2377");
        assertThat(run(host, "ls", "--certificate", "/own.pem").err()).contains("tcp://m1:2377");
    }

    @Test
    void aDescriptionIsChangedAndTheHostStays() {
        create();
        assertThat(run("context update production --description other").out()).isEqualTo("production\n");
        assertThat(run("context ls --format {{.Name}}={{.DockerEndpoint}}").out())
                .contains("production=ssh://root@manager1:2222\n");
        assertThat(run("context inspect --format {{.Endpoints.docker.Host}} production")
                        .out())
                .isEqualTo("ssh://root@manager1:2222\n");
        assertThat(run("context inspect --format {{.Description}}:{{.Endpoint}} production")
                        .out())
                .isEqualTo("other:ssh://root@manager1:2222\n");
    }

    @Test
    void aFileThatIsNoContextIsNamed() throws Exception {
        create();
        var file = directory.resolve("contexts/production.properties");
        Files.writeString(file, "nothing");
        var run = run(Map.of(), Arrays.asList("--context", "production", "ls").toArray(String[]::new));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains(file + " has no valid host");
    }
}
