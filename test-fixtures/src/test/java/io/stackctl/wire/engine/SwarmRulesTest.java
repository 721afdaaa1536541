package io.stackctl.wire.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.inspect.DefaultValues;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NewService;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SwarmRulesTest {
    @Test
    void valuesThatSwarmModeRefusesAreRefused() {
        assertRefused(container("'Image':'a:b:c'"), "not a valid repository/tag");
        assertRefused(container("'Image':'a','Healthcheck':{'Timeout':30}"), "Timeout in HealthConfig");
        assertRefused(container("'Image':'a','Secrets':[{'SecretName':'key','File':{}}]"), "File.Name for key");
        assertRefused(
                container("'Image':'a','Mounts':[{'Type':'bind','BindOptions':{'Propagation':'x'}}]"),
                "MountPropagation");
        assertRefused(
                Submission.json(
                        "{'TaskTemplate':{'ContainerSpec':{'Image':'a'},'Resources':{'Limits':{'NanoCPUs':2}}}}"),
                "invalid cpu value 0.000000002");
    }

    @Test
    void anExistingProblemDoesNotBlockAnUpdate() throws SpecException {
        var updated = Submission.of(NewService.of("web", "a:b:c")).update(container("'Image':'a:b:c','TTY':true"));
        assertThat(updated.spec().container().command().tty()).isTrue();
    }

    @Test
    void looseSpellingsAreNormalized() throws SpecException {
        var created = Submission.create(
                container(
                        "'Image':'a','Labels':{'a':null},'Mounts':[{'Source':'/a','Target':'/a'},{'Source':'b','Target':'/b'},{'Type':'TMPFS','Target':'/c'}]"));
        assertThat(created.spec().container().labels()).containsEntry("a", "");
        assertThat(created.spec().container().mounts())
                .hasExactlyElementsOfTypes(MountSpec.Bind.class, MountSpec.Volume.class, MountSpec.Tmpfs.class);
        assertThat(created.inspect(DefaultValues.LEFT_OUT).findValuesAsString("Type"))
                .containsExactly("bind", "volume", "tmpfs");
    }

    @Test
    void anImageIdNeedsNoPrefix() throws SpecException {
        var id = "0f".repeat(32);
        var created = Submission.create(container("'Image':'" + id + "'"));
        assertThat(created.spec().container().image()).isEqualTo(id);
    }

    private static JsonNode container(String fields) {
        return Submission.json("{'TaskTemplate':{'ContainerSpec':{" + fields + "}}}");
    }

    private static void assertRefused(JsonNode body, String message) {
        assertThatThrownBy(() -> Submission.create(body))
                .isInstanceOf(SpecException.class)
                .hasMessageContaining(message);
    }
}
