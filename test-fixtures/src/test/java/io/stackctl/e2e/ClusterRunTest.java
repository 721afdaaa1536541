package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The streams of {@code run} and {@code exec}, between the real CLI on a manager and containers on a worker. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterRunTest {
    private static final long MEBIBYTES = Long.getLong("run.mebibytes", 1024);
    private static final String PROJECT = """
            name: demo
            x-task: &task
              image: %s
              pull_policy: never
              stop_grace_period: 1m
              x-drain: 0s
              deploy: {placement: {constraints: [node.role == worker]}, update_config: {monitor: 1s}}
            services:
              box:
                <<: *task
                logging: {driver: none}
              hooked:
                <<: *task
                stop_grace_period: 1s
                post_start: [{command: [sh, -c, 'touch /tmp/hooked; exit $${HOOK_CODE:-0}']}]
              db:
                <<: *task
                image: test/postgres:1
                profiles: [database]
                environment: &postgres {PATH: '/bin:/postgres/bin', PGDATA: /data/pg, PGUSER: postgres, PGHOST: db}
                command:
                  - sh
                  - -ec
                  - |
                    echo postgres:x:999:999::/:/bin/sh >> /etc/passwd; echo postgres:x:999: >> /etc/group
                    mkdir -p $$PGDATA /var/run/postgresql; chown postgres $$PGDATA /var/run/postgresql
                    [ -f $$PGDATA/PG_VERSION ] || su postgres -c 'initdb --no-sync && echo "host all all all trust" >> $$PGDATA/pg_hba.conf'
                    exec su postgres -c 'exec postgres -F -h "*"'
                stop_signal: SIGINT
                volumes: [data:/data]
                healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 1s, retries: 300}
              client:
                <<: *task
                image: test/postgres:1
                profiles: [database]
                environment: *postgres
                depends_on: {db: {condition: service_healthy}}
              migrate:
                <<: *task
                profiles: [tools]
                command: [sh, -c, '[ ! -e /state/broken ] && echo migrated >> /state/log']
                volumes: [state:/state]
              seeder:
                <<: *task
                profiles: [tools]
                command: [sh, -c, 'echo seeded >> /state/log']
                volumes: [state:/state, './seed.txt:/seed.txt:ro']
                depends_on: {migrate: {condition: service_completed_successfully}}
            volumes: {data: {}, state: {}}
            """.formatted(TestImages.IDLE);

    private LabCluster cluster;
    private Member manager;
    private Member worker;
    private Path project;

    @BeforeAll
    void deploy() throws IOException {
        cluster = new LabCluster(Lab.start(2), 1);
        // The default options of the tests turn off the optimizing compiler, without which TLS is very slow.
        cluster.members().forEach(member -> member.setVariables(Map.of("STACKD_JAVA_OPTIONS", "-Xmx192m")));
        LabCluster.found(cluster);
        manager = cluster.member(1);
        worker = cluster.member(2);
        project = Files.createDirectory(manager.host().directory().resolve("project"));
        Files.writeString(project.resolve("compose.yaml"), PROJECT);
        Files.writeString(project.resolve("seed.txt"), "first\n");
        shell("head -c 20M /dev/urandom > random");
        good("deploy", "--project", "--resolve-image", "never");
    }

    @AfterAll
    void stop() {
        cluster.keepLogs("run");
        cluster.close();
    }

    private String shell(String lines) throws IOException {
        return HostScript.start(manager, project, lines).finish();
    }

    private CliRun run(String... arguments) {
        return CliRun.with(
                Map.of("STACKCTL_HOST", "unix://" + manager.socket(), "COMPOSE_FILE", project + "/compose.yaml"),
                arguments);
    }

    private String good(String... arguments) {
        CliRun run = run(arguments);
        assertThat(run.code()).as(run.all()).isZero();
        return run.out();
    }

    @Test
    void randomBytesMakeTheRoundTripInBoundedMemory() throws IOException {
        long managerBefore = peakMebibytes(manager);
        long workerBefore = peakMebibytes(worker);
        System.out.print(shell("""
                export STACKCTL_JAVA_OPTIONS=-Xmx64m
                mkfifo copy
                for command in run 'exec -T'; do
                  SECONDS=0
                  cksum < copy > sent &
                  head -c %dM /dev/urandom | tee copy | stackctl $command box cat | cksum > received
                  wait
                  cmp sent received
                  echo "$command: checksum and size $(cat received), $SECONDS s"
                done
                """.formatted(MEBIBYTES)));
        var growth = List.of(peakMebibytes(manager) - managerBefore, peakMebibytes(worker) - workerBefore);
        System.out.println("Growth of the daemons' peak memory in MiB: " + growth);
        assertThat(growth).allMatch(mebibytes -> mebibytes < 256);
    }

    private static long peakMebibytes(Member member) throws IOException {
        String status = Files.readString(Path.of("/proc/" + member.daemon().pid(), "status"));
        return Long.parseLong(status.replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1")) >> 10;
    }

    @Test
    void postgresIsDumpedAndRestoredThroughBothCommands() throws IOException {
        DebianImage.load(
                worker.host(),
                "test/postgres:1",
                PackageLayer.with("postgresql"),
                """
                cp -aL --parents /usr/lib/postgresql/*/bin /usr/lib/postgresql/*/lib/*.so /usr/share/postgresql /image
                ln -s /usr/lib/postgresql/* /image/postgres
                """,
                "/usr/lib/postgresql/*/bin/postgres",
                "/usr/lib/postgresql/*/bin/psql");
        good(
                "run",
                "client",
                "psql",
                "-c",
                "create table t as select n, md5(n::text) from generate_series(1, 50000) n",
                "-c",
                "create database a",
                "-c",
                "create database b");
        good("stop", "db");
        shell("""
                stackctl run client pg_dump -Fc > first.dump
                stackctl exec -T db pg_restore -d a < first.dump
                stackctl exec db sh -c 'pg_dump a | gzip' > second.gz
                gunzip < second.gz | stackctl run --rm db psql -v ON_ERROR_STOP=1 b
                """);
        String digest = "select count(*), md5(string_agg(t::text, '' order by n)) from t";
        assertThat(good("exec", "db", "psql", "-Atc", digest, "b"))
                .startsWith("50000|")
                .isEqualTo(good("exec", "db", "psql", "-Atc", digest));
        good("stop", "db");
    }

    @Test
    void profileServicesRunFromTheFileAfterTheirDependencies() throws IOException {
        assertThat(good("run", "seeder", "cat", "/state/log", "/seed.txt")).isEqualTo("migrated\nfirst\n");
        Files.writeString(project.resolve("seed.txt"), "second\n");
        assertThat(good("run", "seeder", "sh", "-c", "cat /state/log /seed.txt; touch /state/broken"))
                .isEqualTo("migrated\nmigrated\nsecond\n");

        CliRun blocked = run("run", "seeder");
        assertThat(blocked.code()).isEqualTo(1);
        assertThat(blocked.err()).contains("dependency demo_migrate failed", "--no-deps");
        assertThat(good("run", "--no-deps", "seeder", "sh", "-c", "cat /state/log; rm /state/broken"))
                .isEqualTo("migrated\nmigrated\n");
        assertThat(good("run", "seeder", "cat", "/state/log")).isEqualTo("migrated\n".repeat(3));
    }

    @Test
    void hooksRunAndFailuresAreReported() {
        assertThat(run("run", "hooked", "sh", "-c", "until [ -e /tmp/hooked ]; do sleep 0.1; done; printf out; exit 3"))
                .extracting(CliRun::code, CliRun::out)
                .containsExactly(3, "out");
        CliRun failedHook = run("run", "-e", "HOOK_CODE=5", "hooked");
        assertThat(failedHook.code()).isNotZero();
        assertThat(failedHook.err()).contains("post_start hook 1");
        CliRun missing = run("run", "box", "no-such-program");
        assertThat(missing.code()).isEqualTo(1);
        assertThat(missing.err()).contains("no-such-program");
        assertThat(run("run", "box", "sh", "-c", "printf out; printf err >&2; exit 42"))
                .isEqualTo(new CliRun(42, "out", "err"));
    }

    @Test
    @Tag("e2e")
    void tcpCarriesTheStreamOfADeployRoleAndTheAccessIsRecorded() throws IOException {
        good("swarm", "client", "create", "ci", "--role", "deploy", "--stack", "demo", "-o", project + "/ci.pem");
        shell("""
                export STACKCTL_HOST=tcp://%s STACKCTL_CERTIFICATE=ci.pem
                stackctl run box cat < random | cmp random
                stackctl exec -i box cat < random | cmp random
                """.formatted(manager.address()));
        assertThat(good("events", "--since", "1h")).containsPattern("attach.*demo_box-run-.*by ci");
    }

    @Test
    void sshCarriesTheStream() throws IOException {
        shell("""
                mkdir ssh
                ssh-keygen -q -t ed25519 -N '' -f ssh/key
                cat > ssh/sshd_config <<END
                ListenAddress 127.0.0.1:2222
                HostKey $PWD/ssh/key
                AuthorizedKeysFile $PWD/ssh/key.pub
                PidFile $PWD/ssh/pid
                StrictModes no
                ForceCommand PATH='$PATH' JAVA_HOME='$JAVA_HOME' STACKCTL_HOST='$STACKCTL_HOST' \\$SSH_ORIGINAL_COMMAND
                END
                echo "[127.0.0.1]:2222 $(cat ssh/key.pub)" > ssh/known_hosts
                cat > ssh/ssh <<END
                #!/bin/sh
                exec %s -F none -i $PWD/ssh/key -o IdentitiesOnly=yes -o BatchMode=yes -o UserKnownHostsFile=$PWD/ssh/known_hosts "\\$@"
                END
                chmod +x ssh/ssh
                unshare --mount sh -ec "mount -t tmpfs tmpfs /run; mkdir /run/sshd; %s -f $PWD/ssh/sshd_config"
                until [ -s ssh/pid ]; do sleep 0.1; done
                trap 'kill $(cat ssh/pid)' EXIT
                export XDG_RUNTIME_DIR=$PWD PATH=$PWD/ssh:$PATH STACKCTL_HOST=ssh://root@127.0.0.1:2222
                stackctl run box cat < random | cmp random
                stackctl exec -i box cat < random | cmp random
                STACKCTL_SSH_SHARING=off stackctl exec -i box cat < random | cmp random
                """.formatted(Commands.path("ssh", "openssh-client"), Commands.path("sshd", "openssh-server")));
    }

    @Test
    void terminalsGetAShell() throws IOException {
        String output = shell("""
                mkfifo keys
                exec 3<>keys
                for command in 'run -it demo_box' 'run box'; do
                  echo 'until stty size | grep 77; do sleep 0.1; done; exit $((4 + 5))' >&3
                  script -qec "stty rows 33 cols 77; stackctl $command sh" /dev/null <&3 || echo "$command: $?"
                done
                """);
        assertThat(output).contains("33 77", "run -it demo_box: 9", "run box: 9");
    }

    @Test
    void signalsOvertakeUnreadInputAndEndACommandThatIgnoresThem() throws IOException {
        String output = shell("""
                set -m
                mkfifo ready
                stackctl run box sh -c 'trap "echo caught; exit 5" INT; echo; while :; do sleep 0.1; done' < random > ready &
                { read -r; kill -INT $!; cat; } < ready
                wait $! || echo "handled: $?"
                stackctl run --name deaf hooked sh -c 'echo; exec sleep 1000' > ready &
                { read -r; kill -TERM $!; cat; } < ready
                wait $! || echo "ignored: $?"
                """);
        assertThat(output).contains("caught\n", "handled: 5", "ignored: 143");
        assertThat(good("service", "ls")).doesNotContain("deaf");
    }

    @Test
    void loopsKeepTheirInputAndUnreadInputIsReported() throws IOException {
        String output = shell("""
                seq 2 > list
                { read -r; stackctl run box cat 2> warnings; echo "file: $(cat)"; } < list
                seq 2 | { read -r; stackctl run demo_box cat 2>> warnings; echo "pipe: $(cat)"; }
                seq 2 | { read -r; stackctl exec -T --interactive=false box cat; echo "declined: $(cat)"; }
                stackctl exec box cat < list 2>> warnings
                grep -c 'warning: stdin was not passed' warnings
                stackctl exec -T box wc -c <&-
                """);
        assertThat(output).isEqualTo("file: 2\npipe: 2\ndeclined: 2\n3\n0\n");
    }

    @Test
    void localReadAndWriteErrorsFailTheCommand() throws IOException {
        String output = shell("""
                stackctl exec box echo dump > /dev/full || echo "full: $?"
                stackctl run box cat < . || echo "unreadable: $?"
                """);
        assertThat(output).contains("cannot write to stdout", "full: 1", "cannot read stdin", "unreadable: 1");
    }

    /** The writer is killed while every buffer is full, and the reader starts only after the engine has closed the pipes. */
    @Test
    void slowReadersGetTheEndOfTheOutput() throws IOException {
        shell("""
                stackctl exec box sh -c '
                  dd if=/dev/zero bs=4096 2>/dev/null &
                  written() { sed -n "s/wchar: //p" /proc/$!/io; }
                  until before=$(written); sleep 2; [ $before = $(written) ]; do :; done
                  kill $!; echo $before > /tmp/written' | {
                  stackctl exec box sh -c 'until [ -s /tmp/written ]; do sleep 0.1; done; sleep 4; cat /tmp/written' > written
                  wc -c > read
                }
                cat written read
                [ $(cat read) -ge $(cat written) ]
                """);
    }

    @Test
    @Tag("e2e")
    void streamsResumeExactlyAfterTheManagerIsKilled() throws IOException {
        var script = HostScript.start(manager, project, """
                stackctl run box cat < random | {
                  head -c 1M; echo begun >&2
                  until [ -e restarted ]; do sleep 0.1; done
                  cat
                } | cmp random
                """);
        script.awaitOutput("begun");
        manager.restartDaemon();
        manager.awaitDaemon();
        Files.createFile(project.resolve("restarted"));
        script.finish();
    }

    @Test
    void aStoppingDaemonKillsACommandBeforeItSeesAFalseEndOfInput() throws IOException {
        var script = HostScript.start(manager, project, """
                { echo begun; until [ -e stopped ]; do sleep 0.1; done; } | stackctl run -i --name half box cat || echo "code $?"
                """);
        script.awaitOutput("begun");
        worker.daemon().stop();
        worker.startDaemon();
        worker.awaitDaemon();
        Files.createFile(project.resolve("stopped"));
        assertThat(script.finish()).contains("code 1");
        Await.until(
                "the command was killed",
                LabCluster.LIMIT,
                () -> good("service", "ps", "--no-trunc", "--format", "{{.Error}}", "half")
                        .contains("137"));
        good("service", "rm", "half");
    }

    @Test
    void brokenStreamsAreErrorsAndLeaveTheCommandRunning() throws IOException {
        var script = HostScript.start(
                manager, project, "stackctl run --name cut box sh -c 'echo begun; exec idle' || echo \"code $?\"");
        script.awaitOutput("begun");
        worker.restartDaemon();
        assertThat(script.finish())
                .contains("are incomplete", "stackctl service ps cut", "stackctl service rm cut", "code 1");
        Await.until(
                "the command still runs",
                LabCluster.LIMIT,
                () -> good("service", "ps", "--format", "{{.CurrentState}}", "cut")
                        .startsWith("Running"));
        good("service", "rm", "cut");
    }
}
