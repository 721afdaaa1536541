package io.stackctl.node.engineapi.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.control.request.PlanRefusals;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.engineapi.swarm.ApiException;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.Subject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    /** What a Docker client receives if the manager words the refusal differently. */
    private static ApiException reworded(Refusal refusal) {
        var error = Replies.refused(PlanRefusals.refusal(List.of(refusal)));
        return Refusals.of(error.getStatus().withDescription("reworded").asRuntimeException(error.getTrailers()));
    }

    private static Refusal exists(ObjectKind kind) {
        return new Refusal.AlreadyExists(new Subject(kind, "web"), Optional.empty());
    }

    @Test
    void dockersFormOfAnErrorDoesNotDependOnItsWording() {
        assertThat(reworded(new Refusal.OutOfSequence("web")))
                .hasMessage("rpc error: code = Unknown desc = update out of sequence");
        assertThat(reworded(exists(ObjectKind.NETWORK))).hasMessage("reworded");
        assertThat(reworded(exists(ObjectKind.SERVICE)))
                .hasMessage("rpc error: code = AlreadyExists desc = name conflicts with an existing object: reworded");
        assertThat(reworded(exists(ObjectKind.SECRET))).hasMessage("rpc error: code = AlreadyExists desc = reworded");
    }
}
