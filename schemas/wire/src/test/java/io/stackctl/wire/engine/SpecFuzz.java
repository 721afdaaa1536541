package io.stackctl.wire.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Json;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A target of {@code packaging/fuzz}. A Docker API request fails with a {@link SpecException}, or can be inspected and sent again. */
public final class SpecFuzz {
    private static final IdResolver NAMES = new IdResolver() {
        @Override
        public String network(String nameOrId) {
            return nameOrId;
        }

        @Override
        public Optional<ContentVersion> secret(String id) {
            return id.isEmpty() ? Optional.empty() : Optional.of(new ContentVersion("version"));
        }

        @Override
        public Optional<ContentVersion> config(String id) {
            return secret(id);
        }
    };

    private SpecFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        JsonNode json;
        try {
            json = JsonMapper.shared().readTree(input);
        } catch (JacksonException _) {
            return;
        }
        try {
            var _ = NetworkReader.read(new RequestObject("NetworkCreate", json));
        } catch (SpecException rejected) {
            assertThat(rejected.getMessage()).isNotBlank();
        }
        try {
            var updated = read(json, read(json, NewService.of("web", "none")));
            for (var defaults : DefaultValues.values()) {
                var inspected = Json.compact(SubmittedJson.of(updated, KnownObjects.NONE, defaults));
                assertThat(JsonMapper.shared().readTree(inspected).has("TaskTemplate"))
                        .isTrue();
            }
        } catch (SpecException rejected) {
            assertThat(rejected.getMessage()).isNotBlank();
        }
    }

    static ServiceSpec read(JsonNode json, ServiceSpec previous) throws SpecException {
        var request = new RequestObject("ServiceSpec", json);
        var spec = new SpecReader(previous, NAMES).read(request);
        var _ = request.warnings();
        return spec.withSubmitted(SubmittedJson.toSubmittedForm(request, spec, KnownObjects.NONE));
    }
}
