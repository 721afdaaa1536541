package io.stackctl.cli.client;

import io.stackctl.cli.client.call.RetryWindow;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.RestoreBackupRequest;
import java.time.Duration;

/** One {@code backup restore}. Each request carries the last reported plan, so all of them mean the same backups. */
public final class RestoreCall {
    private static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_LEADER_CHANGES = 10;

    private final BackupsGrpc.BackupsBlockingV2Stub stub;
    private final RestoreBackupRequest.Builder request;
    private boolean reachedLeader;

    RestoreCall(BackupsGrpc.BackupsBlockingV2Stub stub, RestoreBackupRequest.Builder request) {
        this.stub = stub;
        this.request = request;
    }

    /** Reports one step for each volume, and changes nothing. */
    public void preview(VolumeClient.Progress progress) throws ClusterException, InterruptedException {
        send(true, progress);
    }

    /** Continues with the next leader once the manager has reported a plan. */
    public void run(VolumeClient.Progress progress) throws ClusterException, InterruptedException {
        var retries = new RetryWindow(RECONNECT_TIMEOUT);
        int leaderChanges = 0;
        while (true) {
            try {
                send(false, progress);
                return;
            } catch (ClusterException failure) {
                if (!request.hasPlan() || failure.reason() != ClusterException.Reason.TRY_AGAIN) {
                    throw failure;
                }
                if (reachedLeader) {
                    progress.step("Lost the leader; waiting for the next one");
                    retries = new RetryWindow(RECONNECT_TIMEOUT);
                    leaderChanges++;
                }
                if (leaderChanges > MAX_LEADER_CHANGES || !retries.sleepBeforeRetry()) {
                    throw failure;
                }
            }
        }
    }

    private void send(boolean dryRun, VolumeClient.Progress progress) throws ClusterException, InterruptedException {
        reachedLeader = false;
        VolumeClient.streamProgress(
                stub.restoreBackup(request.setDryRun(dryRun).build()), progress, progress::committed, plan -> {
                    request.setPlan(plan);
                    reachedLeader = true;
                });
    }
}
