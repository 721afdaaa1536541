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
            var one = body.withArray("/" + key).addObject();
            JsonFields.texts(one, "command", hook.command());
            hook.image().ifPresent(image -> one.put("image", image));
            hook.user().ifPresent(user -> one.put("user", user));
            hook.workingDirectory().ifPresent(directory -> one.put("working_dir", directory));
            JsonFields.texts(one, "environment", hook.environment());
            JsonFields.flag(one, "privileged", hook.privileged());
        }
    }
}
