package io.stackctl.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.BackupLines;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.plan.Deploys;
import io.stackctl.problem.Problem;
import io.stackctl.problem.Problems;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NewService;
import io.stackctl.spec.Platform;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.backup.PolicyLabel;
import io.stackctl.standby.OnlyCopies;
import io.stackctl.storage.BackupRemovals;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules and retention, for one service with the volumes {@code data} and {@code wal}. */
class BackupScheduleTest {
    private static final Instant START = Instant.parse("2027-03-10T10:30:00Z");
    private static final NodeId NODE = new NodeId("n0");
    private ClusterState state = ClusterState.EMPTY;

    @Test
    void aDefaultScheduleCoversVolumesWithoutAPolicyExceptExcludedOnes() {
        repository("offsite", Optional.of("schedule=@daily"));
        deploy(Map.of("wal", BackupPolicy.OFF));

        assertThat(due(13 * 60)).isEmpty();
        assertThat(due(14 * 60))
                .singleElement()
                .satisfies(job -> assertThat(job.source().names()).containsExactly("data"));
    }

    @Test
    void oneVolumesPolicyCoversTheOthersOfItsServiceInTheRepositoryThatItNames() {
        repository("near", Optional.of("schedule=* * * * *"));
        repository("offsite", Optional.empty());
        deploy(Map.of("data", "schedule=@hourly; repository=offsite"));

        assertThat(due(29)).isEmpty();
        assertThat(due(30)).map(job -> job.repository() + job.source().names()).containsExactly("offsite[data, wal]");
    }

    @Test
    void aMissedBackupIsAProblemAndRunsOnce() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());

        assertThat(problems(89)).isEmpty();
        assertThat(problems(91)).singleElement().asString().contains("overdue since 2027-03-10T11:00:00Z");
        finish(600, Optional.empty());
        assertThat(due(629)).isEmpty();
        assertThat(problems(629)).isEmpty();
        assertThat(due(630)).hasSize(1);
    }

    @Test
    void everyKindOfWorkIsAProblemIfItHangs() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());

        assertThat(Problems.of(state, at(2 * 24 * 60)).active())
                .filteredOn(problem -> problem.message().contains("is overdue"))
                .extracting(Problem::id)
                .containsExactlyInAnyOrderElementsOf(
                        state.backupStatuses().values().map(BackupStatus::key).toList());
    }

    @Test
    void everyKindOfWorkContinuesAfterItRanUnderAWrongClock() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());
        ClusterState before = state;
        List<BackupJob> jobs = BackupJob.all(state);
        assertThat(jobs).hasSizeGreaterThanOrEqualTo(3);

        for (int days : List.of(3650, -3650)) {
            for (Optional<String> error : List.of(Optional.<String>empty(), Optional.of("exit code 1"))) {
                Instant wrong = START.plus(Duration.ofDays(days));
                state = before;
                for (BackupJob job : jobs) {
                    state = state.with(BackupSchedule.recordResult(state, job, wrong, wrong, error));
                }
                state = state.with(BackupSchedule.updates(state, jobs, at(1)));

                assertThat(BackupSchedule.updates(state, jobs, at(2))).isEmpty();
                assertThat(BackupSchedule.due(state, jobs, at(24 * 60)))
                        .as("%s days, %s", days, error)
                        .containsExactlyInAnyOrderElementsOf(jobs);
            }
        }
    }

    @Test
    void aSmallCorrectionOfTheClockRepeatsNoBackup() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());
        finish(30, Optional.empty());

        state = state.with(BackupSchedule.updates(state, BackupJob.all(state), at(25)));
        assertThat(due(31)).isEmpty();
    }

    @Test
    void aFailureIsRetriedWithGrowingDelaysAndReportedWithoutTheCommandsOutput() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());

        finish(30, Optional.of("exit code 1\npassword=hunter2"));
        assertThat(problems(30)).containsExactly("the backup of volume data in repository offsite failed: exit code 1");
        finish(31, Optional.of("exit code 1"));
        assertThat(due(32)).isEmpty();
        finish(33, Optional.empty());
        assertThat(problems(33)).isEmpty();
    }

    @Test
    void aScheduleWithoutARepositoryIsAProblemUntilOneIsAdded() {
        deploy(Map.of("data", "schedule=@daily; repository=offsite"));
        assertThat(problems(0)).singleElement().asString().contains("no writable backup repository named offsite");

        repository("offsite", Optional.empty());
        assertThat(problems(1)).isEmpty();
        assertThat(BackupSchedule.updates(state, BackupJob.all(state), at(2))).isEmpty();
    }

    @Test
    void retentionNeverDeletesOrCountsTheBackupsOfAnotherCopyOfTheCluster() {
        repository("offsite", Optional.of("schedule=@hourly; keep-last=1"));
        deploy(Map.of());
        var production = state;
        var all = new ArrayList<>(List.of(snapshot(-50), snapshot(-40)));
        state = state.with(
                new Change.PutSettings(state.settings().withBackupLines(BackupLines.NONE.forked(at(-30), at(-30)))));
        all.addAll(List.of(snapshot(-20), snapshot(-10)));

        assertThat(expired(all)).containsExactly(at(-20));
        state = production;
        assertThat(expired(all)).containsExactly(at(-50));
    }

    @Test
    void aRetentionWhoseKeyVanishedDeletesNothingForAWeekAfterTheNextBackup() {
        int week = 7 * 24 * 60;
        repository("offsite", Optional.of("schedule=@hourly; keep-last=1"));
        deploy(Map.of("data", "schedule=@hourly; keep-last=100"));
        var all = new ArrayList<>(List.of(snapshot(-50), snapshot(-40)));
        deploy(Map.of());
        assertThat(expiredAt(all, at(5 * week))).isEmpty();

        all.addAll(List.of(snapshot(10), snapshot(20), snapshot(30)));
        assertThat(expiredAt(all, at(week + 9))).isEmpty();
        all.removeAll(expiredAt(all, at(week + 10)));
        assertThat(all).map(BackupSnapshot::time).containsExactly(at(10), at(30));
        assertThat(expiredAt(all, at(week + 11))).map(BackupSnapshot::time).containsExactly(at(10));
    }

    @Test
    void aMissingPeriodWaitsButALoweredCountAppliesAtOnce() {
        repository("offsite", Optional.empty());
        deploy(Map.of("data", "schedule=@hourly; keep-last=2; keep-hourly=9"));
        var all = List.of(snapshot(-300), snapshot(-200), snapshot(-100));

        assertThat(warningsOfDeploy(Map.of("data", "schedule=@hourly; keep-last=2")))
                .singleElement()
                .asString()
                .contains("volume data no longer keeps its backups for last:2 hourly:9", "after a week");
        assertThat(expired(all)).isEmpty();
        assertThat(warningsOfDeploy(Map.of("data", "schedule=@hourly; keep-last=1")))
                .singleElement()
                .asString()
                .contains("the next prune deletes");
        assertThat(expired(all)).containsExactly(at(-200), at(-300));
    }

    @Test
    void backupsThatRecordNoRetentionWaitBeforeADefaultApplies() {
        repository("offsite", Optional.of("schedule=@hourly; keep-last=1"));
        deploy(Map.of());
        var released = List.of(snapshot(-50), snapshot(-40)).stream()
                .map(snapshot -> new BackupSnapshot(
                        "offsite",
                        snapshot.id(),
                        snapshot.time(),
                        snapshot.subjects(),
                        snapshot.tags().stream()
                                .filter(tag -> !tag.startsWith("keep="))
                                .toList()))
                .toList();

        assertThat(expired(released)).isEmpty();
        deploy(Map.of("data", "schedule=@hourly; keep-last=1"));
        assertThat(expired(released)).containsExactly(at(-50));
    }

    @Test
    void onlyAChangeThatLosesABackupIsAnnounced() {
        repository("near", Optional.empty());
        repository("offsite", Optional.of("schedule=@daily"));
        deploy(Map.of("data", "schedule=@hourly"));

        assertThat(warningsOfDeploy(Map.of("data", "schedule=@daily"))).isEmpty();
        assertThat(warningsOfDeploy(Map.of("data", "schedule=@daily; repository=near")))
                .containsExactly("volume data is no longer backed up to offsite");
        assertThat(warningsOfDeploy(Map.of()))
                .singleElement()
                .asString()
                .contains("volume data loses its backup policy", "the default schedule applies");
        assertThat(warningsOfDeploy(Map.of("wal", "schedule=@daily"))).isEmpty();
    }

    @Test
    void removingANodeNamesOnlyTheVolumesOnItsDisk() {
        deploy(Map.of());

        assertThat(OnlyCopies.removalWarning(state, NODE).orElseThrow()).contains("only copy of volumes data, wal.");
        assertThat(OnlyCopies.removalWarning(state, new NodeId("other"))).isEmpty();
    }

    @Test
    void aDroppedDumpIsAnnounced() {
        deploy(Map.of());
        var service = service("s", "db");
        var plain = state.spec(service);
        state = state.with(new Change.PutSpec(
                service.spec(),
                plain.withLabels(new TreeMap<>(Map.of(BackupPolicy.DUMP_LABEL, "schedule=@daily; command=dump")))));

        assertThat(BackupRemovals.warnings(
                        state, List.of(new Change.PutSpec(service.spec(), plain), new Change.PutService(service))))
                .singleElement()
                .asString()
                .startsWith("the dump of service db is no longer taken");
    }

    private List<String> warningsOfDeploy(Map<String, String> policies) {
        var before = state;
        deploy(policies);
        var service = service("s", "db");
        return BackupRemovals.warnings(
                before,
                List.of(new Change.PutSpec(service.spec(), state.spec(service)), new Change.PutService(service)));
    }

    @Test
    void aRecreatedVolumeNeitherExpiresNorSilentlyGetsItsPredecessorsBackups() {
        repository("offsite", Optional.of("schedule=@hourly; keep-last=1"));
        deploy(Map.of());
        var all = new ArrayList<>(List.of(snapshot(-50), snapshot(-40)));
        var ended = (Outcome.Accepted)
                VolumeLines.end(state, new VolumeCopy("data", NODE), new Outcome.Accepted(List.of()));
        state = state.with(ended.changes())
                .restoredAs(new Revision(state.revision().value() + 1), START);

        var recovery = RecoveryPlan.of(state, _ -> true, all, 1);
        assertThat(PlannedRestore.all(state.with(recovery.changes())))
                .map(PlannedRestore::volume)
                .containsExactly("wal");
        assertThat(recovery.warnings()).anyMatch(text -> text.contains("data was deleted or abandoned"));

        all.addAll(List.of(snapshot(-20), snapshot(-10)));
        assertThat(expired(all)).containsExactly(at(-20));
        assertThat(RecoveryPlan.of(state, _ -> true, all, 1).warnings()).isEmpty();
    }

    @Test
    void retentionKeepsAPredecessorsBackupsAfterItsDeletionIsForgotten() {
        repository("offsite", Optional.of("schedule=@hourly; keep-last=1"));
        deploy(Map.of());
        var job = due(30).getFirst();
        assertThat(VolumeLines.startTags(state, job)).isEmpty();
        var others = IntStream.range(0, 500)
                .mapToObj(index -> new BackupLines.Deletion("other" + index, "", 1))
                .toList();
        state = state.with(
                new Change.PutSettings(state.settings().withBackupLines(new BackupLines(List.of(), others))));

        var first = snapshot(-30, VolumeLines.startTags(state, job).toArray(String[]::new));

        assertThat(expired(List.of(snapshot(-40), first, snapshot(-20), snapshot(-10))))
                .containsExactly(at(-20));
        assertThat(expired(List.of(first, snapshot(-10)))).containsExactly(at(-30));
        finish(30, Optional.empty());
        assertThat(VolumeLines.startTags(state, job)).isEmpty();
    }

    @Test
    void retentionKeepsTheNewestOfEachPeriodHoweverOld() {
        repository("offsite", Optional.of("schedule=@hourly; keep-hourly=2; keep-daily=3"));
        deploy(Map.of());
        var all = IntStream.of(-10, -20, -40, -100, -1440, -1500, -900_000, -990_000)
                .mapToObj(minute -> snapshot(minute))
                .toList();

        assertThat(expired(all)).containsExactly(at(-20), at(-100), at(-1500), at(-990_000));
    }

    @Test
    void retentionKeepsTheLastConsistentBackupAndThoseThatItDoesNotManage() {
        repository("offsite", Optional.of("schedule=@hourly; keep-last=1"));
        deploy(Map.of());
        var all = List.of(
                snapshot(60),
                snapshot(-1, BackupSnapshot.LIVE),
                snapshot(-2),
                snapshot(-3),
                snapshot(-4, BackupSnapshot.MANUAL),
                snapshot(-5, "cluster=other"),
                snapshot(-6, "subject=volume/removed/db.1"),
                snapshot(-50_000, BackupSnapshot.MANUAL));

        assertThat(expired(all)).containsExactly(at(-3), at(-50_000));
        deploy(Map.of("data", "schedule=@hourly; kep-last=9"));
        assertThat(expired(all)).isEmpty();
        assertThat(due(1).getFirst().source().obstacle())
                .contains("its backup label is invalid: unknown option kep-last=9");
    }

    @Test
    void anInvalidLabelHasNoPolicyAndIsAProblemUntilItIsRemoved() {
        repository("offsite", Optional.empty());
        deploy(Map.of("data", "schedule=@daily; command=pg_dump"));

        BackupJob job = due(0).getFirst();
        assertThat(job.policies()).isEmpty();
        assertThat(job.source().labels()).containsExactly(new PolicyLabel.Invalid("a volume has no command"));
        finish(0, job.source().obstacle());
        assertThat(problems(0)).singleElement().asString().contains("its backup label is invalid");
        assertThat(due(0)).isEmpty();

        deploy(Map.of());
        assertThat(problems(600)).containsExactly("data of service db is not backed up, because it has no schedule");
        assertThat(due(600)).isEmpty();
    }

    @Test
    void aDumpLabelWithoutACommandIsInvalid() {
        assertThat(PolicyLabel.parseForDump("schedule=@daily"))
                .isEqualTo(new PolicyLabel.Invalid("a dump needs a command"));
        assertThat(PolicyLabel.parseForDump(BackupPolicy.OFF)).isInstanceOf(PolicyLabel.Invalid.class);
        assertThat(PolicyLabel.parseForDump("schedule=@daily; command=a")).isInstanceOf(PolicyLabel.Valid.class);
    }

    @Test
    void aSharedNamesakeOnAnotherNodeIsAProblemAndDoesNotStopBackups() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());
        reportAsShared("n0");
        reportAsShared("n2", "data");

        assertThat(due(30).getFirst().source().names()).containsExactly("data", "wal");
        assertThat(problems(0)).singleElement().asString().contains("data on n0, but is shared storage on n2");

        reportAsShared("n0", "data");
        assertThat(due(30).getFirst().source().names()).containsExactly("wal");
        assertThat(problems(0))
                .containsExactly("data of service db is not backed up, because it has a volume plugin or a device");
    }

    @Test
    void aRestoreIsNotPlacedOnASharedNamesake() throws RestoreRefusal {
        deploy(Map.of());
        var snapshots = List.of(snapshot(-1));
        reportAsShared("n1", "data");
        reportAsShared("n2");

        var plan = RestorePlanner.plan(
                state, snapshots, new RestorePlanner.Options("data", Optional.empty(), Optional.empty(), false));

        assertThat(plan.restores()).map(PlannedRestore::node).containsOnly(new NodeId("n2"));
    }

    @Test
    void aVolumeThatItsEngineReportsAsSharedIsListedAsNotBackedUp() {
        deploy(Map.of());
        repository("offsite", Optional.of("schedule=@daily"));
        reportAsShared("n2", "data");
        assertThat(BackupCoverage.warnings(state)).isEmpty();

        reportAsShared("n0", "data");

        assertThat(BackupCoverage.warnings(state)).map(CoverageGap::target).containsExactly("/data");
    }

    @Test
    void aServiceWithoutASpecDoesNotStopTheBackupsOfOthers() {
        apply(List.of(new Change.PutService(service("q", "quarantined"))));
        assertThat(BackupSchedule.isInUse(state)).isFalse();
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());

        assertThat(due(30).getFirst().source().names()).containsExactly("data", "wal");
    }

    @Test
    void theBackupsOfAServiceWithoutASpecBecomeOverdue() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());

        apply(List.of(new Change.RemoveSpec(service("s", "db").spec())));

        assertThat(problems(91)).singleElement().asString().contains("overdue");
    }

    @Test
    void retentionKeepsTheSnapshotsOfAServiceWithoutASpec() {
        repository("offsite", Optional.of("schedule=@hourly; keep-last=1"));
        deploy(Map.of());
        apply(List.of(new Change.PutService(service("q", "quarantined"))));

        assertThat(expired(List.of(snapshot(-1), snapshot(-2), snapshot(-3, "service=quarantined"))))
                .containsExactly(at(-2));
    }

    @Test
    void damageOutlastsBackupsAndPartialChecksUntilEverythingWasRead() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());
        BackupJob check = checksDue().getFirst();
        finish(30, Optional.empty());

        ClusterState undamaged = state;
        apply(RepositoryDamage.record(state, "offsite", at(31), "bad pack"));
        var saved = state.backupStatuses().get("offsite/volume/data/db.1").orElseThrow();
        assertThat(RepositoryDamage.appliedTo(state, saved).failure()).isPresent();
        finish(90, Optional.empty());
        apply(BackupSchedule.recordResult(state, check, at(91), at(91), Optional.empty()));
        apply(RepositoryDamage.recordIntact(state, "offsite", at(30), undamaged));

        assertThat(checksDue()).isEmpty();
        assertThat(Problems.of(state, at(92)).active())
                .anyMatch(problem -> problem.message().contains("offsite is damaged"));
        apply(RepositoryDamage.recordIntact(state, "offsite", at(93), state));
        assertThat(RepositoryDamage.of(state, "offsite")).isEmpty();
        assertThat(checksDue()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-100_000, 100_000})
    void aCheckClearsOnlyTheDamageThatWasKnownAtItsStartWhateverItsDate(int minute) {
        repository("offsite", Optional.of("schedule=@hourly"));
        ClusterState undamaged = state;
        apply(RepositoryDamage.record(state, "offsite", at(minute), "bad pack"));
        ClusterState damaged = state;

        assertThat(RepositoryDamage.recordIntact(state, "offsite", at(30), undamaged))
                .isEmpty();
        apply(RepositoryDamage.record(state, "offsite", at(minute + 1), "bad pack"));
        assertThat(RepositoryDamage.recordIntact(state, "offsite", at(30), damaged))
                .isEmpty();

        apply(RepositoryDamage.recordIntact(state, "offsite", at(30), state));
        assertThat(RepositoryDamage.of(state, "offsite")).isEmpty();
    }

    @Test
    void aHostDirectoryNeedsAPolicyAWritableMountAndANewDaemon() {
        repository("offsite", Optional.of("schedule=@daily"));
        var writable = new MountSpec.Bind("/srv/db", "/db", false, Optional.empty(), false);
        deployMount(writable, Map.of());
        assertThat(warnings()).containsExactly(CoverageGap.Reason.HOST_PATH);
        deployMount(writable, Map.of(BackupPolicy.MOUNT_LABEL + "/db", BackupPolicy.OFF));
        assertThat(warnings()).isEmpty();
        assertThat(due(1440)).isEmpty();

        var policy = Map.of(BackupPolicy.MOUNT_LABEL + "/db", "schedule=@hourly");
        deployMount(new MountSpec.Bind("/srv/db", "/db", true, Optional.empty(), false), policy);
        assertThat(new BackupSources(state).hostPath("shop_path.srv.db")).isEmpty();
        deployMount(new MountSpec.Bind("/srv/db/part", "/db", false, Optional.empty(), false), policy);
        assertThat(new BackupSources(state).hostPath("shop_path.srv.db")).isEmpty();

        deployMount(writable, policy);
        assertThat(warnings()).isEmpty();
        assertThat(due(30).getFirst().source().hostPaths()).isEqualTo(Map.of("shop_path.srv.db", "/srv/db"));
    }

    @Test
    void onlyASpecNamesTheHostDirectoryThatARestoreReplaces() throws RestoreRefusal {
        repository("offsite", Optional.empty());
        var bind = new MountSpec.Bind("/srv/db", "/db", false, Optional.empty(), false);
        deployMount(bind, Map.of(BackupPolicy.MOUNT_LABEL + "/db", "schedule=@hourly"));
        var snapshot = snapshot(-10);
        var ofOtherPath = snapshot(-10, "host-path=shop_path.srv.db:/srv/elsewhere");
        var match = new SnapshotMatcher(state)
                .newestMatches(List.of(snapshot), Optional::of)
                .getFirst()
                .planned();
        var planned = new PlannedRestore(match.volume(), match.restore().withTarget(NODE));
        var key = service("s", "db").spec();
        apply(List.of(new Change.PutSpec(key, state.spec(key).withMode(new Mode.Replicated(0)))));
        assertThat(HostDestination.of(state, new BackupSources(state), planned, snapshot))
                .contains("/srv/db");
        assertThatThrownBy(() -> HostDestination.of(state, new BackupSources(state), planned, ofOtherPath))
                .hasMessageContaining("was not taken from host directory /srv/db");
        assertThat(new BackupSources(state).hostBinders(planned.volume())).containsExactly(state.spec(key));

        deployMount(bind, Map.of());
        assertThatThrownBy(() -> HostDestination.of(state, new BackupSources(state), planned, snapshot))
                .hasMessageContaining("no service binds with x-backup");
        var recovery = RecoveryPlan.of(state, _ -> true, List.of(snapshot), 1);
        assertThat(PlannedRestore.all(state.with(recovery.changes()))).isEmpty();
        assertThat(recovery.warnings()).anyMatch(text -> text.contains("/srv/db is not restored"));
    }

    @Test
    void aRecoveryRecordsTheBackupsThatTheSavedStateLacks() {
        repository("offsite", Optional.of("schedule=@hourly"));
        deploy(Map.of());
        assertThat(due(30)).isNotEmpty();
        var newest = snapshot(20);
        var recovery = RecoveryPlan.of(state, _ -> true, List.of(snapshot(10), newest), 1);
        assertThat(state.with(recovery.changes())
                        .backupStatuses()
                        .get(BackupStatus.key("offsite", newest.subjects().getFirst()))
                        .flatMap(BackupStatus::lastSuccess))
                .contains(newest.time());
    }

    @Test
    void aRecoveryNamesAHostPathThatWasNeverBackedUp() {
        apply(List.of(new Change.PutNode(Deploys.node(NODE.value()))));
        repository("offsite", Optional.of("schedule=@daily"));
        deployMount(new MountSpec.Bind("/srv/uploads", "/uploads", false, Optional.empty(), false), Map.of());
        assertThat(RecoveryPlan.of(state, _ -> true, List.of(), 1).warnings())
                .anyMatch(text -> text.contains("/srv/uploads is not restored"));
    }

    @Test
    void aRecoveryDoesNotNameAHostPathOnASurvivingNode() {
        apply(List.of(new Change.PutNode(Deploys.node(NODE.value()))));
        repository("offsite", Optional.of("schedule=@daily"));
        deployMount(new MountSpec.Bind("/srv/db", "/db", false, Optional.empty(), false), Map.of());
        assertThat(RecoveryPlan.of(state, _ -> false, List.of(), 1).warnings()).isEmpty();
    }

    @Test
    void theLabelInTheRemedyEndsTheWarningForAVolumeThatCannotBeSaved() {
        repository("offsite", Optional.of("schedule=@daily"));
        for (var name : List.of(Optional.<String>empty(), Optional.of("db-{{.Node.ID}}"))) {
            var mount = new MountSpec.Volume(
                    name, "/db", false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
            deployMount(mount, Map.of());
            assertThat(Problems.of(state, START).active())
                    .anyMatch(problem -> problem.remedy().text().endsWith("label io.stackctl.backup-mount./db=off"));
            deployMount(mount, Map.of("io.stackctl.backup-mount./db", "off"));
            assertThat(warnings()).isEmpty();
        }
    }

    @Test
    void aPolicySurvivesItsTextForm() {
        var text =
                "schedule=0 3 * * 1,4; timezone=Europe/Berlin; repository=a; keep-last=2; max-pause=1500ms; fallback=live; command=a; command=b\nc";

        assertThat(BackupPolicy.parse(text).text()).isEqualTo(text);
        assertThat(BackupPolicy.parse(text).command()).isEqualTo("a; command=b\nc");
    }

    @Test
    void theStoredTagsAreReadAndForeignOnesAreNot() {
        var tags =
                "stackctl=1,backup=0a1b2c3d,cluster=c,subject=volume/shop_data/shop_db.1,stack=shop,service=shop_db,node=m1,node-id=n0,time=2027-03-10T10:30:00Z";
        var id = "a".repeat(64);

        assertThat(BackupSnapshot.read("r", id, List.of(tags.split(","))))
                .hasValueSatisfying(snapshot -> assertThat(List.<Object>of(
                                snapshot.subjects(), snapshot.time(), snapshot.stacks(), snapshot.nodeId()))
                        .containsExactly(
                                List.of(new BackupStatus.Subject(Kind.VOLUME, "shop_data", "shop_db.1")),
                                START,
                                List.of("shop"),
                                "n0"));
        for (var foreign : List.of(
                tags.replace("stackctl=1", "stackctl=2"),
                tags.replace("shop_data", ".."),
                tags.replace("-03-", "-13-"))) {
            assertThat(BackupSnapshot.read("r", id, List.of(foreign.split(","))))
                    .isEmpty();
        }
    }

    @Test
    void theStateIsSavedAfterARelocationEvenIfABackupWasRunning() {
        repository("offsite", Optional.empty());
        deploy(Map.of());
        var jobs = BackupJob.all(state).stream()
                .filter(job -> job.source().kind() == Kind.CLUSTER)
                .toList();
        apply(BackupSchedule.recordResult(state, jobs.getFirst(), at(0), at(0), Optional.empty()));
        var volume = state.volumes().get("data").orElseThrow();
        apply(BackupSchedule.afterRelocation(state, List.of(new Change.PutVolume(volume)), at(1)));
        assertThat(BackupSchedule.due(state, jobs, at(2))).isEmpty();

        apply(BackupSchedule.afterRelocation(state, List.of(new Change.PutVolume(volume.retiredOn(NODE))), at(2)));
        apply(BackupSchedule.recordResult(state, jobs.getFirst(), at(1), at(3), Optional.empty()));
        assertThat(BackupSchedule.due(state, jobs, at(3))).isEqualTo(jobs);

        apply(BackupSchedule.recordResult(state, jobs.getFirst(), at(3), at(4), Optional.empty()));
        assertThat(BackupSchedule.due(state, jobs, at(4))).isEmpty();
    }

    @Test
    void aWallClockThatJumpsAheadExpiresNoAdditionalBackup() {
        repository("offsite", Optional.empty());
        deploy(Map.of("data", "schedule=@hourly; keep-last=1"));
        int year = 365 * 24 * 60;
        var tags = new ArrayList<>(new BackupSources(state).all().getFirst().tags(state, "b", true));
        tags.add(BackupSnapshot.tag(BackupSnapshot.TIME, at(-30)));
        var manual = BackupSnapshot.read("offsite", "a".repeat(64), tags).orElseThrow();
        var all = List.of(manual, snapshot(-20), snapshot(-10), snapshot(year));

        assertThat(Retention.expired(withClusterTime(START), "offsite", all, at(year + 1)))
                .map(BackupSnapshot::time)
                .containsExactly(at(-20));
        assertThat(expiredAt(all, at(year + 1))).hasSize(3);
    }

    @Test
    void aDeployIsBackedUpButNotEndlesslyWhileTheClusterTimeIsAhead() {
        repository("offsite", Optional.empty());
        int year = 365 * 24 * 60;
        var jobs = BackupJob.all(state).stream()
                .filter(job -> job.source().kind() == Kind.CLUSTER)
                .toList();
        apply(BackupSchedule.recordResult(state, jobs.getFirst(), at(0), at(0), Optional.empty()));
        var revision = new StackRevision(
                1,
                at(year + 1),
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(new TreeMap<>()),
                List.of(),
                List.of(),
                List.of(),
                StackRevision.Result.SETTLED,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of());
        state = withClusterTime(revision.at())
                .with(new Change.PutStack(new Stack(new StackId("shop"), "shop", List.of(revision), false)));

        var backups = new ArrayList<Integer>();
        for (int minute = 1; minute <= 240; minute++) {
            if (!BackupSchedule.due(state, jobs, at(minute)).isEmpty()) {
                backups.add(minute);
                state = withClusterTime(at(year + minute))
                        .with(BackupSchedule.recordResult(
                                state, jobs.getFirst(), at(minute), at(minute), Optional.empty()));
            }
        }

        assertThat(backups).startsWith(5).hasSizeLessThan(12);
    }

    private ClusterState withClusterTime(Instant time) {
        return state.restoredAs(state.revision(), time);
    }

    private List<BackupSnapshot> expiredAt(List<BackupSnapshot> all, Instant now) {
        return Retention.expired(withClusterTime(now), "offsite", all, now);
    }

    private static Instant at(int minute) {
        return START.plus(Duration.ofMinutes(minute));
    }

    private void apply(List<Change> changes) {
        apply(changes, START);
    }

    private void apply(List<Change> changes, Instant now) {
        state = state.with(changes);
        state = state.with(BackupSchedule.updates(state, BackupJob.all(state), now));
    }

    private void reportAsShared(String node, String... volumes) {
        var engine = new Node.Engine("28.0.0", "1.44", Immutable.emptyMap(), List.of(), List.of(volumes));
        var description = new Node.Description(
                node, new Platform("linux", "x86_64"), 1, 1, Immutable.emptyMap(), 1, Optional.of(engine));
        var status = new Node.NodeStatus(Node.State.READY, "", "192.0.2.1");
        apply(List.of(new Change.PutNode(new Node(
                new NodeId(node),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                status,
                START,
                START))));
    }

    private void repository(String name, Optional<String> policy) {
        apply(List.of(new Change.PutBackupRepository(new BackupRepository(
                name, name, "/" + name, Bytes.of(new byte[0]), BackupRepository.Mode.READ_WRITE, policy))));
    }

    private static Service service(String id, String name) {
        return new Service(
                new ServiceId(id),
                Optional.empty(),
                name,
                new SpecVersion(1),
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                START,
                START,
                false);
    }

    private void deploy(Map<String, String> policies) {
        var labels = new TreeMap<String, String>();
        policies.forEach((volume, policy) -> labels.put(BackupPolicy.VOLUME_LABEL + volume, policy));
        var service = service("s", "db");
        var changes = new ArrayList<Change>(List.of(new Change.PutService(service)));
        var mounts = new ArrayList<MountSpec>();
        for (var name : List.of("data", "wal")) {
            mounts.add(new MountSpec.Volume(
                    Optional.of(name),
                    "/" + name,
                    false,
                    false,
                    Optional.empty(),
                    Immutable.emptyMap(),
                    Optional.empty()));
            changes.add(new Change.PutVolume(LocalVolume.named(name)
                    .with(NODE, LocalVolume.Copy.CURRENT)
                    .with(new LocalVolume.Claim("db", 1), NODE)));
        }
        var spec = NewService.of("db", "postgres");
        changes.add(new Change.PutSpec(
                service.spec(),
                spec.withLabels(labels).withContainer(spec.container().withMounts(mounts))));
        apply(changes);
    }

    private List<BackupJob> due(int minute) {
        return BackupSchedule.due(state, BackupJob.all(state), at(minute)).stream()
                .filter(job -> job.source().kind() == Kind.VOLUME)
                .toList();
    }

    private void finish(int minute, Optional<String> error) {
        apply(BackupSchedule.recordResult(state, due(minute).getFirst(), at(minute), at(minute), error), at(minute));
    }

    private List<String> problems(int minute) {
        return Problems.of(state, at(minute)).active().stream()
                .filter(problem -> problem.subject().equals("data"))
                .map(Problem::message)
                .toList();
    }

    private BackupSnapshot snapshot(int minute, String... more) {
        var tags = new ArrayList<>(List.of(more));
        tags.addAll(new BackupSources(state).all().getFirst().tags(state, "b", false));
        tags.add(BackupSnapshot.tag(BackupSnapshot.TIME, at(minute)));
        return BackupSnapshot.read("offsite", "%064x".formatted(minute), tags).orElseThrow();
    }

    private List<Instant> expired(List<BackupSnapshot> all) {
        return expiredAt(all, START).stream().map(BackupSnapshot::time).toList();
    }

    private List<CoverageGap.Reason> warnings() {
        return BackupCoverage.warnings(state).stream().map(CoverageGap::reason).toList();
    }

    private List<BackupJob> checksDue() {
        return BackupSchedule.due(state, BackupJob.all(state), at(1440)).stream()
                .filter(job -> job.source().kind() == Kind.CHECK)
                .toList();
    }

    private void deployMount(MountSpec mount, Map<String, String> labels) {
        var service = service("s", "db");
        var spec = NewService.of("db", "postgres");
        var container = spec.container()
                .withMounts(List.of(mount))
                .withLabels(new TreeMap<>(Map.of(Namespace.LABEL, "shop", DataDirectory.LABEL + "srv.db", "/srv/db")));
        apply(List.of(
                new Change.PutService(service),
                new Change.PutSpec(
                        service.spec(), spec.withLabels(new TreeMap<>(labels)).withContainer(container)),
                new Change.PutVolume(LocalVolume.named("shop_path.srv.db").with(NODE, LocalVolume.Copy.CURRENT))));
    }
}
