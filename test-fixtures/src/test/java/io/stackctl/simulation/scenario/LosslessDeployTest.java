package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.plan.StackPlan;
import io.stackctl.wire.proto.DeployRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which edits are losses, which a plan announces. */
class LosslessDeployTest {
    private static final String CONTENTS = """
            services:
              db: {image: good, restart: always, secrets: [key], configs: [{source: settings, target: /etc/db.conf}]}
            secrets: {key: {environment: A}}
            configs: {settings: {content: "%s"}}
            """;

    private final ComposeCluster cluster = new ComposeCluster(0);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void anEmptyVariableThatRemovesASecretIsALoss() {
        cluster.deploy(project(CONTENTS.formatted("x")));
        var emptied = project(CONTENTS.formatted("x").replace("environment: A", "environment: EMPTY"));
        assertThat(lossy(emptied).warnings())
                .singleElement()
                .asString()
                .startsWith("service shop_db loses secret shop_key, because its new value is empty");

        cluster.deploy(emptied);
        assertThat(lossless(emptied).isEmpty()).isTrue();
    }

    @Test
    void anUnsetVariableThatRemovesAConfigIsALoss() {
        cluster.deploy(project(CONTENTS.formatted("${A}")));
        assertThat(lossy(project(CONTENTS.formatted("${UNSET}"))).warnings())
                .singleElement()
                .asString()
                .startsWith("service shop_db loses config shop_settings");
    }

    @Test
    void aChangedOrDeletedOrAlwaysEmptyFileIsNoLoss() {
        lossless(project(CONTENTS.formatted("")));
        cluster.deploy(project(CONTENTS.formatted("")));
        lossless(project(CONTENTS.formatted("").replace("good", "'good:2'")));
        lossless(project(CONTENTS.formatted("").replace("environment: A", "environment: B")));
        lossless(project(CONTENTS.formatted("").replace("secrets: [key], ", "")));
    }

    @Test
    void anEmptiedValueIsALossButADeletedEntryIsNot() {
        cluster.deploy(stack("services: {db: {image: good, environment: {KEY: '${A}'}}}"));
        lossy(stack("services: {db: {image: good, environment: {KEY: '${UNSET}'}}}"));
        lossless(stack("services: {db: {image: good}}"));
    }

    @Test
    void aRenamedVolumeIsALossEvenBehindAPreDeployCommand() {
        String file = "{services: {db: {image: good, volumes: ['NAME:/data']%s}}, volumes: {NAME: {}}}";
        cluster.deploy(stack(file.formatted("").replace("NAME", "data")));
        var renamed = stack(file.formatted(", x-pre-deploy: [migrate]").replace("NAME", "other"));
        assertThat(lossy(renamed).dataLoss()).hasSize(1);
    }

    @Test
    void aChangeBetweenStackAndProjectIsNoLossBecauseItIsAlwaysExplicit() {
        String file = "services: {web: {image: good}, db: {image: good, restart: always}}";
        cluster.deploy(stack(file));
        assertThat(lossless(project(file)).warnings())
                .singleElement()
                .asString()
                .startsWith("a crash leaves shop_web stopped");

        cluster.deploy(project(file));
        assertThat(lossless(stack(file)).warnings()).isEmpty();
    }

    @Test
    void anEditedRestartPolicyIsNoLoss() {
        cluster.deploy(project("services: {web: {image: good, restart: always}}"));
        lossless(project("services: {web: {image: good, restart: 'no'}}"));
    }

    private StackPlan lossy(DeployRequest.Builder request) {
        StackPlan plan = ComposeCluster.accepted(cluster.diff(request));
        assertThat(announcesLoss(plan)).as("%s", plan).isTrue();
        return plan;
    }

    private StackPlan lossless(DeployRequest.Builder request) {
        StackPlan plan = ComposeCluster.accepted(cluster.diff(request));
        assertThat(announcesLoss(plan)).as("%s", plan).isFalse();
        return plan;
    }

    private static boolean announcesLoss(StackPlan plan) {
        return !plan.dataLoss().isEmpty() || plan.warnings().stream().anyMatch(warning -> warning.contains(" loses "));
    }

    private DeployRequest.Builder project(String file) {
        return new ComposeDirectory(directory, file).request("shop", ComposeDialect.PROJECT);
    }

    private DeployRequest.Builder stack(String file) {
        return new ComposeDirectory(directory, file).request("shop", ComposeDialect.STACKCTL);
    }
}
