package io.stackctl.spec;

import java.time.Duration;

/** All default values of specs. All except the last two match Docker's. */
public final class Defaults {
    public static final int REPLICAS = 1;
    public static final EndpointMode ENDPOINT_MODE = EndpointMode.VIP;
    public static final PortSpec.Protocol PROTOCOL = PortSpec.Protocol.TCP;
    public static final PortSpec.PublishMode PUBLISH_MODE = PortSpec.PublishMode.INGRESS;
    public static final String NETWORK = "default";
    public static final String NETWORK_DRIVER = "overlay";
    public static final Duration STOP_GRACE = Duration.ofSeconds(10);
    public static final Restart RESTART = new Restart(Restart.Condition.ANY, Duration.ofSeconds(5), 0, Duration.ZERO);

    /** As with cron, a failed scheduled run is not repeated. */
    public static final Restart SCHEDULED_RESTART =
            new Restart(Restart.Condition.NONE, RESTART.delay(), 0, Duration.ZERO);

    public static final Rollout ROLLOUT =
            new Rollout(1, Duration.ZERO, Duration.ofSeconds(5), 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);
    public static final String FILE_OWNER = "0";
    public static final int FILE_MODE = 0444;

    /** How long in-flight requests have to finish after a task leaves the load balancers. */
    public static final Duration DRAIN = Duration.ofSeconds(1);

    /** A task that is not serving this long after it may start counts as failed. */
    public static final Duration PROGRESS_DEADLINE = Duration.ofMinutes(10);

    private Defaults() {}
}
