package io.stackctl.node.agent;

import io.stackctl.node.agent.process.BootClock;
import java.time.Duration;

/** A boot clock that tests advance manually. */
public final class TestBootClock implements BootClock {
    private String boot = "first";
    private Duration uptime = Duration.ofMinutes(10);

    @Override
    public synchronized String bootId() {
        return boot;
    }

    @Override
    public synchronized Duration uptime() {
        return uptime;
    }

    public synchronized void pass(Duration time) {
        uptime = uptime.plus(time);
    }

    /** Simulates a reboot, after which the uptime is higher than before. */
    synchronized void reboot() {
        boot += " again";
        uptime = uptime.multipliedBy(2);
    }
}
