package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.spec.MountSpec;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.AddBackupRepositoryRequest;
import io.stackctl.wire.proto.BackupKindMessage;
import io.stackctl.wire.proto.BackupSelector;
import io.stackctl.wire.proto.BackupStatusMessage;
import io.stackctl.wire.proto.CancelRestoreRequest;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DescribeBackupsRequest;
import io.stackctl.wire.proto.ListedSnapshot;
import io.stackctl.wire.proto.PruneBackupsRequest;
import io.stackctl.wire.proto.RemoveBackupRepositoryRequest;
import io.stackctl.wire.proto.RestoreBackupRequest;
import io.stackctl.wire.proto.UnfinishedRestore;
import io.stackctl.wire.proto.UpdateBackupRepositoryRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupCommandsTest {
    private static final String RESTORE =
            "cluster restore --advertise-addr 192.0.2.9 --passphrase-file - --repository /backups";

    private final FakeCluster cluster = new FakeCluster();
    private final FakeBackups backups = cluster.backups;

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void close() {
        cluster.close();
    }

    private CommandRun run(int code, String line) {
        var run = CommandRun.reading(cluster, FakeDisaster.PASSPHRASE, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        return run;
    }

    private Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "", ""), text);
    }

    private void repository() {
        backups.overview
                .addRepositoriesBuilder()
                .setName("far")
                .setLocation("/my backups")
                .setMode(BackupCodec.toMessage(BackupRepository.Mode.APPEND_ONLY))
                .setDefaultPolicy("schedule=@hourly; keep-last=3");
    }

    private BackupStatusMessage.Builder status(String repository, String copy, int hoursAgo) {
        return backups.overview
                .addStatusesBuilder()
                .setRepository(repository)
                .setKind(BackupKindMessage.BACKUP_KIND_VOLUME)
                .setName("demo_data")
                .setStack("demo")
                .setCopy(copy)
                .setLastSuccess(BackupCodec.toMessage(Samples.START.minus(Duration.ofHours(hoursAgo))));
    }

    @Test
    void onlyTheVariablesOfTheBackendAreSent() throws IOException {
        var line =
                "backup repository add far s3:storage/b --schedule @daily --keep last=2,daily=7 --max-pause 1m --fallback live --passphrase-file "
                        + file(FakeDisaster.PASSPHRASE);
        var run = CommandRun.withVariables(
                cluster,
                Map.of("AWS_ACCESS_KEY_ID", "me", "AWS_SECRET_ACCESS_KEY", "hidden", "B2_ACCOUNT_KEY", "other"),
                line.split(" ", -1));

        assertThat(run.out()).as(run.err()).isEqualTo("far\n");
        assertThat(run.err()).contains(FakeBackups.ID).doesNotContain("hidden");
        var request = backups.received(AddBackupRepositoryRequest.class).getFirst();
        assertThat(Pairs.fromMessages(request.getAccess().getEnvironmentList()))
                .containsOnlyKeys("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY");
        assertThat(request.getAccess().getPassword()).isEqualTo(FakeDisaster.PASSPHRASE);
        assertThat(request.getDefaultPolicy())
                .isEqualTo("schedule=@daily; keep-last=2; keep-daily=7; max-pause=60s; fallback=live");
    }

    @Test
    void rotatingCredentialsKeepsTheModeAndTheSchedule() throws IOException {
        repository();
        var line = "backup repository add far b2:b --replace --passphrase-file - --credentials-file ";

        assertThat(run(1, line + file("A=b\nhidden")).err())
                .contains(":2: expected NAME=value")
                .doesNotContain("hidden");
        run(0, line + file("# keys\r\nexport B2_ACCOUNT_ID='a b'\r\nB2_ACCOUNT_KEY=c=$d\n"));

        var request = backups.received(AddBackupRepositoryRequest.class).getFirst();
        assertThat(Pairs.fromMessages(request.getAccess().getEnvironmentList()))
                .isEqualTo(Map.of("B2_ACCOUNT_ID", "a b", "B2_ACCOUNT_KEY", "c=$d"));
        assertThat(request.getMode()).isEqualTo(BackupCodec.toMessage(BackupRepository.Mode.APPEND_ONLY));
        assertThat(request.getDefaultPolicy()).isEqualTo("schedule=@hourly; keep-last=3");
    }

    @Test
    void aReplacementCanRemoveTheSchedule() {
        repository();
        run(0, "backup repository add far /b --replace --passphrase-file - --schedule none");

        assertThat(backups.received(UpdateBackupRepositoryRequest.class))
                .singleElement()
                .matches(request ->
                        request.hasDefaultPolicy() && request.getDefaultPolicy().isEmpty() && !request.hasMode());
    }

    @Test
    void onlyTheTableNamesTheJobsOfTheLeader() {
        status("far", "", 1).setKind(BackupKindMessage.BACKUP_KIND_CLUSTER).clearName();
        status("far", "", 1).setKind(BackupKindMessage.BACKUP_KIND_PRUNE).clearName();

        assertThat(run(0, "backup status").out()).startsWith("NAME ").contains("\n(cluster) ", "\n(repository) ");
        assertThat(run(0, "backup status --format {{.Name}}:{{.Kind}}").out()).isEqualTo(":cluster\n:prune\n");
    }

    @Test
    void anUpdateChangesOnlyWhatIsGiven() {
        repository();
        run(0, "backup repository update far --schedule @daily");
        run(0, "backup repository update far --schedule none");
        run(0, "backup repository update far --read-only");

        assertThat(backups.received(UpdateBackupRepositoryRequest.class))
                .map(request ->
                        request.hasMode() + " " + (request.hasDefaultPolicy() ? request.getDefaultPolicy() : "kept"))
                .containsExactly("false schedule=@daily; keep-last=3", "false ", "true kept");
        assertThat(run(0, "backup repository ls").out()).containsPattern("far +/my backups +append-only");
        assertThat(run(0, "__complete backup repository rm f").out()).contains("far");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup repository add s3:b far                           | invalid repository name
            backup repository add a s3:b                             | no AWS_ACCESS_KEY_ID given
            backup repository add a /b --keep last=1                 | need a --schedule
            backup repository add a /b --schedule @daily --keep day=1 | invalid --keep
            backup repository add a /b --schedule often              | invalid backup schedule
            backup repository add a /b --read-only --append-only     | use only one
            backup repository update a                               | nothing to change
            backup restore demo --at yesterday                       | invalid --at
            backup restore demo --id=                                | --id must not be empty
            backup restore demo --as=                                | --as must not be empty
            backup restore demo --cancel --dry-run                   | --cancel cannot
            backup status typo                                       | no backup of typo
            cluster restore --advertise-addr lo                      | either a backup FILE
            cluster restore --advertise-addr lo --read-only file     | need --repository
            """)
    void invalidInputChangesNothing(String line, String error) {
        assertThat(run(1, line).err()).contains(error);
        assertThat(backups.requests).allMatch(DescribeBackupsRequest.class::isInstance);
    }

    @Test
    void aBackupPrintsOnlyItsIdAndIsNotRetried() {
        assertThat(run(0, "backup now demo").out()).isEqualTo(FakeBackups.ID + "\n");
        backups.confirms = false;
        assertThat(run(1, "backup now").out()).isEmpty();
        backups.failure = Optional.of(Status.UNAVAILABLE);
        run(1, "backup now");

        assertThat(backups.received(CreateBackupRequest.class))
                .hasSize(3)
                .allMatch(CreateBackupRequest::getClusterState);
        assertThat(CommandRun.withoutDaemon("backup", "now").err()).contains("no daemon");
    }

    @Test
    void tagsAreListedAsText() {
        repository();
        for (var digit : List.of("1", "2")) {
            backups.snapshots.add(ListedSnapshot.newBuilder()
                    .setRepository("far")
                    .setId(digit.repeat(64))
                    .addAllTags(List.of(
                            "stackctl=1",
                            "backup=" + FakeBackups.ID,
                            "time=" + Samples.START,
                            "subject=volume/demo_data/db." + digit,
                            "node=a\nb\u001b[2J"))
                    .build());
        }

        assertThat(run(0, "backup ls").out()).hasLineCount(3).doesNotContain("\u001b");
        assertThat(run(0, "backup ls -q demo").out()).isEqualTo(FakeBackups.ID + "\n");
        assertThat(run(0, "backup inspect --pretty " + FakeBackups.ID).out())
                .contains("/demo_data", "restic -r '/my backups' restore 11111111")
                .doesNotContain("\nb", "\u001b");
        assertThat(run(0, "backup inspect -f {{.Paths}} demo").out()).startsWith("[/demo_data]");
        assertThat(run(1, "backup inspect other").err()).contains("no backup matches other");
    }

    @Test
    void aTimeIsAbsoluteLocalOrRelative() throws DecodeException {
        var local = LocalDateTime.parse("2026-01-02T00:00:00.999999999")
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toString();
        for (var time : Map.of(
                        "2d",
                        "2026-11-19T12:02:00Z",
                        "90m",
                        "2026-11-21T10:32:00Z",
                        "2026-01-02T03:04:05+01:00",
                        "2026-01-02T02:04:05.999999999Z",
                        "2026-01-02",
                        local,
                        "2026-01-02 00:00",
                        local)
                .entrySet()) {
            assertThat(CommandRun.of(cluster, "backup", "verify", "--at", time.getKey())
                            .code())
                    .isZero();
            assertThat(BackupCodec.time(
                            backups.received(BackupSelector.class).getLast().getAt()))
                    .isEqualTo(time.getValue());
        }
    }

    @Test
    void removingARepositoryWarnsOnlyIfBackupsEnd() {
        repository();
        assertThat(run(0, "backup repository rm far").err()).contains("far was the last writable repository");

        backups.overview.addRepositories(
                backups.overview.getRepositories(0).toBuilder().setName("near"));
        assertThat(run(0, "backup repository rm far").err()).isEqualTo(CommandRun.CLUSTER_LINE);
    }

    @Test
    void optionsReachTheManager() {
        assertThat(run(0, "backup restore demo --dry-run").out()).contains("working");
        run(0, "backup restore demo --id ab --repository far --cluster c --from old --node self --as staging -d");
        run(0, "backup restore --cancel demo");
        run(0, "backup prune --repository far");
        run(0, "backup repository rm far");

        var restores = backups.received(RestoreBackupRequest.class);
        assertThat(restores.getFirst().getDryRun()).isTrue();
        assertThat(restores.getLast())
                .isEqualTo(RestoreBackupRequest.newBuilder()
                        .setBackup(BackupSelector.newBuilder()
                                .setTarget("demo")
                                .setId("ab")
                                .setRepository("far")
                                .setCluster("c")
                                .setNode("old"))
                        .setNode("id-node-a")
                        .setAsStack("staging")
                        .setDetach(true)
                        .build());
        assertThat(backups.received(CancelRestoreRequest.class))
                .map(CancelRestoreRequest::getTarget)
                .containsExactly("demo");
        assertThat(backups.received(PruneBackupsRequest.class))
                .map(PruneBackupsRequest::getRepository)
                .containsExactly("far");
        assertThat(backups.received(RemoveBackupRepositoryRequest.class))
                .map(RemoveBackupRepositoryRequest::getName)
                .containsExactly("far");
    }

    @Test
    void anIncompleteDumpLeavesNoFile() {
        assertThat(run(0, "backup export demo_db").out()).isEqualTo("rows");
        backups.confirms = false;
        run(1, "backup export demo_db -o " + directory.resolve("dump"));

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aVolumeIsAsOldAsItsLeastRecentlySavedCopy() {
        status("far", "db.1", 9);
        status("near", "db.1", 5);
        status("far", "db.2", 3);
        assertThat(run(0, "volume ls").out())
                .contains("USED BY   LAST BACKUP\n")
                .endsWith(" 5 hours ago\n");

        status("far", "db.3", 0).clearLastSuccess();
        assertThat(run(0, "volume ls").out()).endsWith(" never\n");
    }

    @Test
    void theStatusShowsOverdueBackupsAndWaitingRestores() {
        status("far", "db.1", 9).setDue(BackupCodec.toMessage(Samples.START.minus(Duration.ofHours(8))));
        backups.overview.addRestoresBuilder().setVolume("demo_files").setError("disk full");

        assertThat(run(0, "backup status demo").out())
                .containsPattern("demo_data .* 9 hours ago .* overdue")
                .containsPattern("demo_files +restore .* disk full");
    }

    @Test
    void theStatusListsUncoveredDataAndNamesNodes() {
        status("far", "nodeid", 9);
        var coverage = backups.overview.getCoverageBuilder().addAllHostnames(Pairs.toMessages(Map.of("nodeid", "m2")));
        coverage.addGapsBuilder()
                .setName("/srv/db")
                .setStack("demo")
                .addNodes("m3")
                .setReason("host-path")
                .setExplanation("why");
        coverage.addGapsBuilder()
                .setName("demo_data")
                .setStack("demo")
                .addNodes("m2")
                .setReason("no-schedule");

        assertThat(run(0, "backup status demo").out())
                .containsPattern("demo_data +volume +m2 ")
                .containsPattern("/srv/db +uncovered +m3 +why");
        assertThat(run(0, "backup status --format {{.Copy}}:{{.Reason}}").out())
                .isEqualTo("nodeid:no-schedule\nm3:host-path\n");
        assertThat(run(0, "backup status -q").out()).isEqualTo("demo_data\n");
    }

    @Test
    void aDeployBacksUpAVolumeThatNoServiceMountsYet() throws IOException {
        var deploy = "deploy -d --backup demo -c "
                + file("{services: {db: {image: app, volumes: ['data:/d']}}, volumes: {data: {}}}");

        run(0, deploy);
        assertThat(backups.received(CreateBackupRequest.class))
                .map(CreateBackupRequest::getUpcomingCount)
                .containsExactly(1);
    }

    @Test
    void aDeployRecordsItsBackupAndStopsIfThatFails() throws IOException {
        var deploy = "deploy -d demo -c " + file("services: {web: {image: app}}");
        run(0, deploy);
        assertThat(backups.requests).isEmpty();
        run(0, deploy + " --backup -m migrate --plan 12ab");
        backups.confirms = false;
        run(0, deploy + " --backup -m first");
        backups.failure = Optional.of(Status.INTERNAL.withDescription("disk full"));
        assertThat(run(1, deploy + " --backup").err())
                .contains("nothing was deployed", "disk full", "leave out --backup");

        assertThat(cluster.locks).hasSize(4);
        assertThat(cluster.deploys)
                .filteredOn(request -> !request.getCheckPorts())
                .map(DeployRequest::getMessage)
                .containsExactly("", "migrate (backup " + FakeBackups.ID + ")", "first");
        assertThat(backups.requests)
                .containsOnly(CreateBackupRequest.newBuilder()
                        .setTarget("demo")
                        .setIfAny(true)
                        .build());
    }

    @Test
    void aDeployWarnsOfAMissingRepository() throws IOException {
        var deploy = "deploy -d demo -c "
                + file("services: {db: {image: app, x-backup: {schedule: '@daily', repository: far, command: dump}}}");
        assertThat(run(0, deploy).err()).contains("writable repository named far");

        repository();
        assertThat(run(0, deploy).err()).doesNotContain("x-backup");
    }

    @Test
    void aClusterRestoreWaitsForVolumesAndPrintsEachErrorOnce() {
        backups.passingRestores.addAll(Collections.nCopies(
                2,
                UnfinishedRestore.newBuilder()
                        .setVolume("demo_data")
                        .setError("too few nodes")
                        .build()));
        cluster.services.add(Samples.service("db")
                .task(Samples.serving(1))
                .task(Samples.serving(2))
                .build());
        cluster.services.add(Samples.service("idle").stopped().build());

        var run = run(0, RESTORE + " --nodes 3");

        assertThat(run.out()).contains("swarm join --token", "join-token manager");
        assertThat(run.err()).containsOnlyOnce("too few nodes").contains("services are running");
        assertThat(backups.passingRestores).isEmpty();
        assertThat(cluster.disaster.restored.orElseThrow().getRepository().getNodes())
                .isEqualTo(3);
    }

    @Test
    void tasksThatRanOnlyBeforeTheBackupAreNoSuccess() {
        cluster.services.add(Samples.service("db")
                .task(Samples.serving(1))
                .task(Samples.serving(2).at(Samples.START.minusSeconds(5)))
                .build());

        assertThat(run(5, RESTORE + " --timeout 1ms").err()).contains("service demo_db is not running");
        assertThat(run(0, RESTORE + " -d").err()).contains("continues in the cluster");
    }

    @Test
    void aRestoreStatesItsRiskWithoutATerminal() {
        assertThat(run(0, RESTORE + " -d").err()).contains("old servers are off");
        assertThat(run(0, RESTORE + " -d --read-only").err())
                .contains("real secrets")
                .doesNotContain("are off");
        assertThat(run(0, "backup restore --cancel demo").err()).contains("without the data of the backup");
    }

    @Test
    void aClusterRestoreCountsTheVolumesThatWait() {
        backups.overview.addRestoresBuilder().setVolume("demo_data");
        backups.overview.addRestoresBuilder().setVolume("demo_files").setError("disk full");

        var run = CommandRun.reading(cluster, FakeDisaster.PASSPHRASE, (RESTORE + " --timeout 100ms").split(" ", -1));

        assertThat(run.err()).contains("left to restore: 2 (1 waiting)");
    }

    @Test
    void aServiceWhoseVolumeHasNoBackupFailsTheClusterRestore() {
        backups.overview.addRestoresBuilder().setVolume("demo_data").setNoBackup(true);
        cluster.services.add(Samples.service("db")
                .mounts(new MountSpec.Volume(
                        Optional.of("demo_data"),
                        "/data",
                        false,
                        false,
                        Optional.empty(),
                        new TreeMap<>(),
                        Optional.empty()))
                .build());

        assertThat(run(4, RESTORE).err()).contains("it has no backup", "cannot start: demo_db");
    }

    @Test
    void aFileRestoreWaitsForOtherNodesOnlyOnRequestAndFailsWithoutThisHostsData() throws IOException {
        var restore = "cluster restore --advertise-addr 192.0.2.9 --passphrase-file - " + file("sealed");
        cluster.services.add(Samples.service("db")
                .task(Samples.serving(1))
                .task(Samples.serving(2).at(Samples.START.minusSeconds(5)))
                .build());
        assertThat(run(0, restore).err()).contains("Only the cluster state is restored");
        assertThat(run(5, restore + " --timeout 1ms").err()).contains("demo_db is not running");

        cluster.disaster.missingVolumes = List.of("demo_data");
        assertThat(run(4, restore).out()).contains("swarm join --token");
        assertThat(run(0, restore + " --detach").err()).contains("lacks the data of demo_data");
    }

    @Test
    void aRestoreFailsIfItHasStoppedAServiceForItsHostDirectory() {
        cluster.services.add(Samples.service("db")
                .mounts(new MountSpec.Bind("/srv/db/", "/data", false, Optional.empty(), false))
                .stopped()
                .build());
        assertThat(run(0, RESTORE).err()).contains("The restore is complete");

        cluster.disaster.missingVolumes = List.of("/srv/db");

        assertThat(run(4, RESTORE).err()).contains("cannot start: demo_db");
    }

    @Test
    void restoresThatWaitForOneCauseShareALine() {
        for (int copy = 0; copy < 24; copy++) {
            backups.overview.addRestoresBuilder().setVolume("demo_" + copy).setError("too few nodes");
        }
        assertThat(run(5, RESTORE + " --timeout 1ms").err())
                .contains("too few nodes (and 23 more)")
                .doesNotContain("demo_1");
    }
}
