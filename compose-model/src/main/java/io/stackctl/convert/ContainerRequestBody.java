package io.stackctl.convert;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.model.Security;
import io.stackctl.compose.model.Service;
import io.stackctl.spec.ContainerSpec;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reduces the JSON of a container spec to what a service create request contains. */
final class ContainerRequestBody {
    private ContainerRequestBody() {}

    /** @param configNames maps a config's key in the file to its name in the cluster */
    static void adjust(
            ObjectNode body,
            ContainerSpec spec,
            Service declared,
            UnaryOperator<String> configNames,
            ComposeDialect dialect) {
        body.remove(List.of("Privileged", "SecurityOpt"));
        JsonFields.keepIf(body, "Isolation", spec.privileges().isolation().isPresent());
        JsonFields.keepIf(
                body, "StopGracePeriod", declared.command().stopGracePeriod().isPresent());
        if (body.path("Healthcheck") instanceof ObjectNode check) {
            check.removeIf(value -> value.isNumber() && value.longValue() == 0);
        }
        ObjectNode dns = body.withObjectProperty("DNSConfig");
        JsonFields.texts(dns, "Nameservers", spec.dns().servers());
        if (dialect == ComposeDialect.DOCKER_STACK) {
            dns.remove("Options");
            body.remove(List.of("Groups", "OomScoreAdj"));
        }
        JsonFields.keepIf(body, "DNSConfig", !dns.isEmpty());
        mounts(body, declared, dialect);
        body.putObject("Privileges");
        declared.security()
                .credentialSpec()
                .ifPresent(credentialSpec -> credentials(body, credentialSpec, configNames));
    }

    /**
     * Adjusts {@code Mounts}. The mounts from {@code volumes} come first. The rest come from the service's {@code
     * tmpfs} key, and are removed for {@link ComposeDialect#DOCKER_STACK} because {@code docker stack} does not send them.
     */
    private static void mounts(ObjectNode body, Service declared, ComposeDialect dialect) {
        ArrayNode mounts = body.withArrayProperty("Mounts");
        for (int i = mounts.size() - 1; i >= 0; i--) {
            ObjectNode mount = (ObjectNode) mounts.get(i);
            if (i < declared.mounts().size()) {
                declared.mounts()
                        .get(i)
                        .options()
                        .consistency()
                        .ifPresent(consistency -> mount.put("Consistency", consistency));
            } else if (dialect == ComposeDialect.DOCKER_STACK) {
                mounts.remove(i);
            }
            if (dialect == ComposeDialect.DOCKER_STACK && mount.path("TmpfsOptions") instanceof ObjectNode options) {
                options.remove("Mode");
            }
            if (dialect == ComposeDialect.DOCKER_STACK && mount.path("BindOptions") instanceof ObjectNode options) {
                options.remove("CreateMountpoint");
                JsonFields.keepIf(mount, "BindOptions", !options.isEmpty());
            }
        }
        JsonFields.keepIf(body, "Mounts", !mounts.isEmpty());
    }

    /**
     * Adds {@code credential_spec:} from the compose file. The container spec does not store it, because Windows nodes
     * are not supported.
     */
    private static void credentials(
            ObjectNode body, Security.CredentialSpec credentialSpec, UnaryOperator<String> configNames) {
        ObjectNode credentials = body.withObjectProperty("Privileges").putObject("CredentialSpec");
        credentialSpec.file().ifPresent(file -> credentials.put("File", file));
        credentialSpec.registry().ifPresent(registry -> credentials.put("Registry", registry));
        credentialSpec.config().map(config -> configNames.apply(config.value())).ifPresent(name -> {
            credentials.put("Config", ServiceRequest.CONFIG_ID_PREFIX + name);
            // Also add a reference to the config, without a target file, keeping the list sorted by name.
            ArrayNode configs = body.withArrayProperty("Configs");
            long insertAt = configs.valueStream()
                    .filter(config -> config.path("ConfigName").asString("").compareTo(name) <= 0)
                    .count();
            configs.insertObject((int) insertAt)
                    .put("ConfigID", ServiceRequest.CONFIG_ID_PREFIX + name)
                    .put("ConfigName", name);
        });
    }
}
