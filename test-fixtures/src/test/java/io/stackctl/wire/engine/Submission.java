package io.stackctl.wire.engine;

import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A service spec that a client sent, read the way the Engine API reads it. */
record Submission(ServiceSpec spec, List<String> warnings) {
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

    /** Accepts single quotes. */
    static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    static Submission of(ServiceSpec spec) {
        return new Submission(spec, List.of());
    }

    static Submission create(JsonNode body) throws SpecException {
        return of(NewService.of("web", "none")).update(body);
    }

    Submission update(JsonNode body) throws SpecException {
        var request = new RequestObject("ServiceSpec", body);
        var read = new SpecReader(spec, NAMES).read(request);
        return new Submission(
                read.withSubmitted(SubmittedJson.toSubmittedForm(request, read, KnownObjects.NONE)),
                request.warnings());
    }

    JsonNode inspect(DefaultValues defaults) {
        return json(Json.compact(SubmittedJson.of(spec, KnownObjects.NONE, defaults)));
    }
}
