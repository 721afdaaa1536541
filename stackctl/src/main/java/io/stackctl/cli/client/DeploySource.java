package io.stackctl.cli.client;

import io.stackctl.plan.Checkout;

/**
 * Where a deploy comes from.
 *
 * @param host the client's host name; empty unless the deploy is a project's
 * @param directory the project's absolute directory on that host; empty likewise
 */
public record DeploySource(Checkout checkout, String host, String directory) {
    public static final DeploySource UNKNOWN = new DeploySource(Checkout.NONE, "", "");
}
