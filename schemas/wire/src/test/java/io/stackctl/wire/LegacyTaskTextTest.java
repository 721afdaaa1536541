package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import org.junit.jupiter.api.Test;

/** The sentences are those of version 1.0.0, and stored data may contain them. */
class LegacyTaskTextTest {
    @Test
    void waitReasonsMatchTheReleasedSentences() {
        check("waiting for the restart delay", new WaitReason.RestartDelay());
        check("no suitable node", new WaitReason.Unschedulable("no suitable node"));
        check("network a does not exist", new WaitReason.Network("network a does not exist"));
        check("waiting for its data: volume a is on node n", new WaitReason.Volume(Advice.of("volume a is on node n")));
        String restoring = "volume a is being restored from a backup, but the disk is full";
        check("waiting for its data: " + restoring, new WaitReason.Restore("a", Advice.of(restoring)));
        check("waiting for its node to return", new WaitReason.NodeDown());
        check("depends_on db: service_started", new WaitReason.Dependency("db", Condition.STARTED));
        check("depends_on db: service_healthy", new WaitReason.Dependency("db", Condition.HEALTHY));
        check("depends_on db: service_completed_successfully", new WaitReason.Dependency("db", Condition.COMPLETED));
        check("waiting for exclusive use of /a, b, which service db writes", new WaitReason.Storage("/a, b", "db"));
        check(
                "waiting to join the namespaces of vpn, which needs one running task on this node",
                new WaitReason.NamespaceOwner("vpn"));
        check("task t may still run on node n until its lease expires", new WaitReason.LeaseHolder("t", "n", false));
        check(
                "task t may still run on node n, which could not stop its container; restart the node, or remove it"
                        + " from the cluster if it is powered off",
                new WaitReason.LeaseHolder("t", "n", true));
        check("anything else", new WaitReason.Other("anything else"));
    }

    @Test
    void errorsMatchTheReleasedSentences() {
        check("waiting for its data: volume a is gone", new TaskError.MissingVolume(Advice.of("volume a is gone")));
        check("cannot stop its container: timeout", new TaskError.CannotStop("timeout"));
        check("unhealthy", new TaskError.Unhealthy(""));
        check("unhealthy: a\nb", new TaskError.Unhealthy("a\nb"));
        check("task: non-zero exit (1)", new TaskError.Exited(1, ""));
        check("task: non-zero exit (137): no memory", new TaskError.Exited(137, "no memory"));
        check("task: non-zero exit (0): dockerexec: unhealthy container", new TaskError.StoppedUnhealthy(0, ""));
        check(
                "task: non-zero exit (2): dockerexec: unhealthy container: a\nb",
                new TaskError.StoppedUnhealthy(2, "a\nb"));
        check("task: non-zero exit (99999999999)", new TaskError.Other("task: non-zero exit (99999999999)"));
    }

    @Test
    void messagesAndWarningsMatchTheReleasedSentences() {
        assertThat(LegacyTaskText.activityKind("starting")).isEqualTo(TaskActivity.Kind.PROCESS_STARTED);
        assertThat(LegacyTaskText.activityKind("pulling image a")).isEqualTo(TaskActivity.Kind.WAITING);
        assertThat(LegacyTaskText.activityKind("prepared")).isEqualTo(TaskActivity.Kind.ROUTINE);
        assertThat(LegacyTaskText.warning(DockerSocket.OUTDATED).kind()).isEqualTo(TaskWarning.Kind.OUTDATED_SOCKET);
    }

    private static void check(String sentence, WaitReason reason) {
        assertThat(LegacyTaskText.waitReason(sentence)).isEqualTo(reason);
        assertThat(reason.text()).isEqualTo(sentence);
    }

    private static void check(String sentence, TaskError error) {
        assertThat(LegacyTaskText.error(sentence)).isEqualTo(error);
        assertThat(error.text()).isEqualTo(sentence);
    }
}
