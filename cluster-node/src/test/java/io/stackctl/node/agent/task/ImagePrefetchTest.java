package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.Images;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.PrefetchImages;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ImagePrefetchTest {
    private static final String IMAGE = "registry.example.com/shop/db:1";

    private final FakeRuntime engine = new FakeRuntime(new Owner(new ClusterId("cluster"), new NodeId("node")));
    private final Images images = new Images(engine);

    @AfterEach
    void close() {
        images.cancelAll();
        engine.close();
    }

    @Test
    void aLocalImageNeedsNoRegistry() {
        engine.addImage(IMAGE);

        assertThatCode(() -> run(request(PullPolicy.MISSING))).doesNotThrowAnyException();
        assertThatCode(() -> run(request(PullPolicy.NEVER))).doesNotThrowAnyException();
        assertThatCode(() -> run(request(PullPolicy.ALWAYS).setAcceptLocal(true)))
                .doesNotThrowAnyException();
    }

    @Test
    void aTagThatIsAlwaysPulledFailsAsItsTaskWould() {
        engine.addImage(IMAGE);

        assertThatThrownBy(() -> run(request(PullPolicy.ALWAYS))).hasMessageContaining("cannot pull image");
    }

    @Test
    void neverPullsNothing() {
        engine.offerImage(IMAGE);

        assertThatThrownBy(() -> run(request(PullPolicy.NEVER))).hasMessageContaining("pull policy is never");
    }

    /** Without the record, a task of the deploy role would have to ask the registry. */
    @Test
    void aPullRecordsTheStacksAccess() throws Exception {
        engine.offerImage(IMAGE);

        run(request(PullPolicy.MISSING));

        assertThat(images.users().usedBy(IMAGE, _ -> true)).isTrue();
    }

    @Test
    void aRateLimitIsReportedWithoutWaitingForItsEnd() {
        engine.offerImage(IMAGE);
        engine.failNext(Verb.PULL, new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "toomanyrequests: slow down"));

        assertThatThrownBy(() -> run(request(PullPolicy.MISSING))).hasMessageContaining("rate limit");
    }

    private static PrefetchImages.Builder request(PullPolicy policy) {
        ServiceSpec spec =
                AssignmentBuilder.task("t1").image(IMAGE).pull(policy).build().spec();
        return PrefetchImages.newBuilder().setServiceId("db").setSpec(SpecCodec.toMessage(spec));
    }

    private void run(PrefetchImages.Builder request) throws Exception {
        new ImagePrefetch(engine, images).run(request.build(), () -> true);
    }
}
