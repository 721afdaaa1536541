package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComposeCommandsTest {
    @TempDir
    Path directory;

    @Test
    void validateReportsEveryErrorAndFails() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    imag: nginx\n    replicas: 2\n");

        CommandRun run = CommandRun.withoutDaemon("validate", "-c", file);

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("compose.yml:3:5", "did you mean `image`?", "compose.yml:4:5");
    }

    @Test
    void validateAcceptsASoundFileSilently() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx\n");

        CommandRun run = CommandRun.withoutDaemon("validate", "-c", file);

        assertThat(run).isEqualTo(new CommandRun(0, "", ""));
    }

    @Test
    void aQuotedIntegerIsReportedWithTheRemedy() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx\n    ports: [{target: \"80\"}]\n");
        CommandRun run = CommandRun.withoutDaemon("config", "--compat", "-c", file);
        assertThat(run.err()).contains("`target` must be an integer, not a string", "write it without quotes");
    }

    @Test
    void strictMakesWarningsErrors() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx\n    container_name: web\n");

        assertThat(CommandRun.withoutDaemon("validate", "-c", file).code()).isZero();
        assertThat(CommandRun.withoutDaemon("validate", "--strict", "-c", file).code())
                .isEqualTo(1);
    }

    @Test
    void jsonHasFileLineAndColumn() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    imag: nginx\n");

        CommandRun run = CommandRun.withoutDaemon("validate", "-o", "json", "-c", file);

        assertThat(run.out()).contains("\"code\" : \"unknown-key\"", "\"line\" : 3", "\"column\" : 5", file);
    }

    @Test
    void aLaterFileThatOnlyGivesANameLeavesTheRestAsItWas() throws IOException {
        String first = write("a.yml", """
                services:
                  web:
                    image: nginx
                    volumes: ["data:/data"]
                    networks: [front, own]
                    secrets: [key]
                    configs: [site]
                volumes:
                  data: {driver_opts: {type: nfs, device: ":/export"}}
                networks:
                  front: {external: true}
                  own: {ipam: {config: [{subnet: 10.77.0.0/24}]}}
                secrets:
                  key: {external: true}
                configs:
                  site: {external: true}
                """);
        String second = write("b.yml", """
                volumes:
                  data: {name: shared}
                networks:
                  front: {name: traefik-public}
                  own: {name: backend}
                secrets:
                  key: {name: key-2}
                configs:
                  site: {name: site-2}
                """);

        CommandRun run = CommandRun.withoutDaemon("config", "-c", first, "-c", second);

        assertThat(run.err()).isEmpty();
        assertThat(run.out()).endsWith("""
                networks:
                  front:
                    external: true
                    name: traefik-public
                  own:
                    ipam:
                      config:
                        - subnet: 10.77.0.0/24
                    name: backend
                volumes:
                  data:
                    driver_opts:
                      device: :/export
                      type: nfs
                    name: shared
                secrets:
                  key:
                    external: true
                    name: key-2
                configs:
                  site:
                    external: true
                    name: site-2
                """);
    }

    @Test
    void explainPrintsTheEntryOfACode() {
        assertThat(CommandRun.withoutDaemon("explain", "unknown-key").out()).startsWith("## unknown-key");
        assertThat(CommandRun.withoutDaemon("explain", "unknow-key").err()).contains("did you mean \"unknown-key\"?");
        assertThat(CommandRun.withoutDaemon("explain").out()).contains("unknown-key\n");
    }

    @Test
    void variablesComeFromTheFileBesideTheFirstWithANotice() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx:${TAG}\n");
        String _ = write(".env", "export TAG='1.27' # pinned\n");

        CommandRun run = CommandRun.withoutDaemon("config", "-c", file);

        assertThat(run.out()).contains("image: nginx:1.27");
        assertThat(run.err()).contains("warning[dot-env-read]");
    }

    @Test
    void namedFilesOfVariablesTakeItsPlaceAndLaterOnesWin() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx:${TAG}${USER}\n");
        String _ = write(".env", "TAG=1\n");
        String a = write("a.env", "TAG=2\nUSER=me\n");
        String b = write("b.env", "TAG=${TAG}3\n");

        CommandRun run = CommandRun.withoutDaemon("config", "-c", file, "--env-file", a, "--env-file", b);

        assertThat(run.out()).contains("image: nginx:23tester");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void aDollarInAPasswordIsReportedWithFileAndLineButWithoutThePassword() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx\n    user: ${PW}\n");
        String _ = write(".env", "A=1\nPW=secret$word!\n");

        CommandRun run = CommandRun.withoutDaemon("config", "-c", file);

        assertThat(run.out()).contains("user: secret!");
        assertThat(run.err())
                .contains("warning[unset-variable]: variable `word` is not set", ".env:2:")
                .doesNotContain("secret");
    }

    @Test
    void aMissingFileOfVariablesIsAnError() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx\n");

        CommandRun run = CommandRun.withoutDaemon("config", "-c", file, "--env-file", "/no/such.env");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("error[unreadable-file]");
    }

    @Test
    void compatReadsNoFileOfVariables() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx:${TAG:-none}\n");
        String _ = write(".env", "TAG=1\n");

        assertThat(CommandRun.withoutDaemon("config", "--compat", "-c", file).out())
                .contains("image: nginx:none");
    }

    @Test
    void convertPrintsTheRequestsOfADeploy() throws IOException {
        String file = write("compose.yml", "services:\n  web:\n    image: nginx\n    ports: [80]\n");

        CommandRun run = CommandRun.withoutDaemon("convert", "--compat", "-c", file, "demo");

        assertThat(run.out())
                .contains("/networks/create", "\"Name\" : \"demo_default\"", "/services/create", "\"TargetPort\" : 80");
    }

    @Test
    void servicesOfAProfileAreLeftOutUnlessItIsNamed() throws IOException {
        String file = write(
                "compose.yml",
                "name: demo\nservices:\n  web:\n    image: nginx\n  tool:\n    image: tool\n    profiles: [debug]\n");

        assertThat(CommandRun.withoutDaemon("config", "-c", file).out()).doesNotContain("tool");
        assertThat(CommandRun.withoutDaemon("config", "-c", file, "--profile", "debug")
                        .out())
                .contains("tool");
        assertThat(CommandRun.withoutDaemon("config", "--compat", "-c", file).code())
                .isEqualTo(1);
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }
}
