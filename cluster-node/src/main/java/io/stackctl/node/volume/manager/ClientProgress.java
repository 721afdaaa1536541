package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.wire.proto.RestorePlanMessage;
import io.stackctl.wire.proto.VolumeBytesCopied;
import io.stackctl.wire.proto.VolumeProgress;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports a transfer's progress to its client. {@link #check} aborts the transfer when the client has disconnected. */
public final class ClientProgress implements AbortCheck {
    private final Optional<Outbox<VolumeProgress>> client;
    private Deadline nextReport = Deadline.after(VolumeLimits.PROGRESS_INTERVAL);
    private final List<String> deferredSteps = new ArrayList<>();
    private volatile boolean background;

    public ClientProgress(Outbox<VolumeProgress> client) {
        this(Optional.of(client));
    }

    private ClientProgress(Optional<Outbox<VolumeProgress>> client) {
        this.client = client;
    }

    /** For a transfer that the leader starts by itself. */
    static ClientProgress withoutClient() {
        return new ClientProgress(Optional.empty());
    }

    @Override
    public void check() throws StatusException {
        if (client.isPresent() && client.get().isClosed()) {
            throw disconnected();
        }
    }

    public static StatusException disconnected() {
        return Status.CANCELLED
                .withDescription("the client disconnected or stalled")
                .asException();
    }

    /** Progress of concurrent work, which holds back its steps and byte counts until {@link #toForeground}. */
    public ClientProgress inBackground() {
        var progress = new ClientProgress(client);
        progress.background = true;
        return progress;
    }

    public synchronized void toForeground() throws StatusException, InterruptedException {
        background = false;
        while (!deferredSteps.isEmpty()) {
            reportStep(deferredSteps.removeFirst());
        }
    }

    public synchronized void reportStep(String text) throws StatusException, InterruptedException {
        if (background) {
            deferredSteps.add(text);
            return;
        }
        send(VolumeProgress.newBuilder().setStep(text));
    }

    public void warn(String text) throws StatusException, InterruptedException {
        send(VolumeProgress.newBuilder().setWarning(text));
    }

    public void reportPlan(RestorePlanMessage plan) throws StatusException, InterruptedException {
        send(VolumeProgress.newBuilder().setRestorePlan(plan));
    }

    public void reportCommitted(String text) throws StatusException, InterruptedException {
        send(VolumeProgress.newBuilder().setCommitted(text));
    }

    /**
     * Reports the number of bytes copied, without blocking: a client that does not read must not slow the copy down.
     */
    public void reportCopied(long bytes, long expected) throws InterruptedException {
        if (client.isEmpty()) {
            return;
        }
        if (!background && nextReport.hasExpired()) {
            nextReport = Deadline.after(VolumeLimits.PROGRESS_INTERVAL);
            var copied = VolumeBytesCopied.newBuilder().setBytes(bytes).setExpected(expected);
            var _ = client.get()
                    .send(VolumeProgress.newBuilder().setCopied(copied).build(), Duration.ZERO);
        }
    }

    private void send(VolumeProgress.Builder message) throws StatusException, InterruptedException {
        if (client.isPresent() && !client.get().send(message.build(), VolumeLimits.CLIENT_STALL_TIMEOUT)) {
            throw disconnected();
        }
    }
}
