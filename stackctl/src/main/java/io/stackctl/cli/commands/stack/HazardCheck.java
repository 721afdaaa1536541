package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;

/** Refuses a deploy's hazards where the manager's own refusal would come too late: before a backup. */
final class HazardCheck {
    private HazardCheck() {}

    /** Plans the deploy, and changes nothing. The result holds only under the stack's lock. */
    static void requireAccepted(ClusterClient client, Requests.Deploy request)
            throws ClusterException, InterruptedException {
        var preview = client.revisions().checkDeploy(request);
        preview.requireNoFailure();
        request.requireAccepted(preview.plan());
    }
}
