package io.stackctl.simulation.engine;

/**
 * The current fault rates.
 *
 * @param loss the fraction of messages that are lost
 * @param late the fraction of messages that arrive seconds late
 * @param twice the fraction of messages that are duplicated
 * @param failures the fraction of tasks with a good image that fail
 */
public record FaultRates(double loss, double late, double twice, double failures) {
    public static final FaultRates FINE = new FaultRates(0, 0, 0, 0);
    static final FaultRates STORM = new FaultRates(0.1, 0.1, 0.1, 0.08);
}
