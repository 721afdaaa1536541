package io.stackctl.convert;

import io.stackctl.spec.Hooks;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Exports lifecycle hooks as the keys of a compose service. */
final class HooksExport {
    private HooksExport() {}

    static void add(ObjectNode body, Hooks hooks) {
        add(body, "pre_start", hooks.preStart());
        add(body, "post_start", hooks.postStart());
        add(body, "pre_stop", hooks.preStop());
    }

    private static void add(ObjectNode body, String key, List<Hooks.Hook> hooks) {
        for (var hook : hooks) {
            var entry = body.withArray("/" + key).addObject();
            JsonFields.texts(entry, "command", hook.command());
            hook.image().ifPresent(image -> entry.put("image", image));
            hook.user().ifPresent(user -> entry.put("user", user));
            hook.workingDirectory().ifPresent(directory -> entry.put("working_dir", directory));
            JsonFields.texts(entry, "environment", hook.environment());
            JsonFields.flag(entry, "privileged", hook.privileged());
        }
    }
}
