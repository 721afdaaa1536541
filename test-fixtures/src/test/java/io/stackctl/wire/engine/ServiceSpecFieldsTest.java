package io.stackctl.wire.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.listing.Shapes;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.plan.SpecDiff;
import io.stackctl.template.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Every field of a service spec up to Engine API 1.52 is applied, returned, refused or reported in a warning. */
class ServiceSpecFieldsTest {
    private static final String CONTAINER = "TaskTemplate.ContainerSpec.";

    /**
     * One field per line: outcome, path, value, and the sibling fields that its first list item needs. {@code C.} is the
     * container spec, {@code T.} the task template, and {@code 0} a list item.
     */
    private static final String FIELDS = """
            APPLIED Name "api"
            APPLIED Labels {"a":"b"}
            APPLIED C.Image "app:2"
            APPLIED C.Labels {"a":"b"}
            APPLIED C.Command ["run"]
            APPLIED C.Args ["fast"]
            APPLIED C.Hostname "web"
            APPLIED C.Env ["B=1","A=2"]
            APPLIED C.Dir "/srv"
            APPLIED C.User "app"
            APPLIED C.Groups ["video"]
            REFUSED C.Privileges.CredentialSpec.Config "id"
            REFUSED C.Privileges.CredentialSpec.File "spec.json"
            REFUSED C.Privileges.CredentialSpec.Registry "key"
            REFUSED C.Privileges.SELinuxContext.Disable true
            REFUSED C.Privileges.SELinuxContext.User "u"
            REFUSED C.Privileges.SELinuxContext.Role "r"
            REFUSED C.Privileges.SELinuxContext.Type "t"
            REFUSED C.Privileges.SELinuxContext.Level "s0"
            REFUSED C.Privileges.Seccomp.Mode "unconfined"
            REFUSED C.Privileges.Seccomp.Profile "e30="
            REFUSED C.Privileges.AppArmor.Mode "disabled"
            APPLIED C.Privileges.NoNewPrivileges true
            APPLIED C.Init true
            APPLIED C.StopSignal "SIGINT"
            APPLIED C.TTY true
            APPLIED C.OpenStdin true
            APPLIED C.ReadOnly true
            APPLIED C.Mounts.0.Type "bind" {"Target":"/m"}
            REFUSED C.Mounts.0.Type "cluster" {"Target":"/m"}
            REFUSED C.Mounts.0.Type "image" {"Target":"/m"}
            APPLIED C.Mounts.0.Source "data" {"Target":"/m"}
            APPLIED C.Mounts.0.Target "/other" {"Target":"/m"}
            APPLIED C.Mounts.0.ReadOnly true {"Target":"/m"}
            RETURNED C.Mounts.0.Consistency "cached" {"Target":"/m"}
            APPLIED C.Mounts.0.BindOptions.Propagation "rslave" {"Type":"bind"}
            APPLIED C.Mounts.0.BindOptions.CreateMountpoint true {"Type":"bind"}
            WARNED C.Mounts.0.BindOptions.NonRecursive true {"Type":"bind"}
            WARNED C.Mounts.0.BindOptions.ReadOnlyNonRecursive true {"Type":"bind"}
            WARNED C.Mounts.0.BindOptions.ReadOnlyForceRecursive true {"Type":"bind"}
            WARNED C.Mounts.0.BindOptions {"Propagation":"rslave"} {"Type":"volume"}
            APPLIED C.Mounts.0.VolumeOptions.NoCopy true {"Type":"volume"}
            APPLIED C.Mounts.0.VolumeOptions.Labels {"a":"b"} {"Type":"volume"}
            APPLIED C.Mounts.0.VolumeOptions.Subpath "logs" {"Type":"volume"}
            APPLIED C.Mounts.0.VolumeOptions.DriverConfig.Name "nfs" {"Type":"volume"}
            APPLIED C.Mounts.0.VolumeOptions.DriverConfig.Options {"a":"b"} {"Type":"volume"}
            REFUSED C.Mounts.0.ImageOptions.Subpath "bin" {"Type":"image"}
            REFUSED C.Mounts.0.ClusterOptions {} {"Type":"cluster"}
            APPLIED C.Mounts.0.TmpfsOptions.SizeBytes 1024 {"Type":"tmpfs"}
            APPLIED C.Mounts.0.TmpfsOptions.Mode 448 {"Type":"tmpfs"}
            WARNED C.Mounts.0.TmpfsOptions.Options [["exec"]] {"Type":"tmpfs"}
            APPLIED C.StopGracePeriod 1000
            APPLIED C.Healthcheck.Test ["CMD","true"]
            APPLIED C.Healthcheck.Interval 1000000
            APPLIED C.Healthcheck.Timeout 1000000
            APPLIED C.Healthcheck.StartPeriod 1000000
            APPLIED C.Healthcheck.StartInterval 1000000
            APPLIED C.Healthcheck.Retries 2
            APPLIED C.Hosts ["10.0.0.1\\tdb\\tdatabase"]
            WARNED C.Hosts ["db:10.0.0.1"]
            APPLIED C.DNSConfig.Nameservers ["10.0.0.2","fe80::1%eth0"]
            REFUSED C.DNSConfig.Nameservers ["pihole"]
            REFUSED C.DNSConfig.Nameservers ["010.0.0.2"]
            APPLIED C.DNSConfig.Search ["shop.test"]
            APPLIED C.DNSConfig.Options ["rotate"]
            APPLIED C.Secrets.0.SecretID "id" {"File":{"Name":"f"}}
            APPLIED C.Secrets.0.SecretName "key" {"File":{"Name":"f"}}
            APPLIED C.Secrets.0.File.Name "key" {"File":{"Name":"f"}}
            APPLIED C.Secrets.0.File.UID "5" {"File":{"Name":"f"}}
            APPLIED C.Secrets.0.File.GID "6" {"File":{"Name":"f"}}
            APPLIED C.Secrets.0.File.Mode 0 {"File":{"Name":"f"}}
            WARNED C.Secrets.0.Version "1" {"File":{"Name":"f"}}
            APPLIED C.Configs.0.ConfigID "id" {"File":{"Name":"f"}}
            APPLIED C.Configs.0.ConfigName "page" {"File":{"Name":"f"}}
            APPLIED C.Configs.0.File.Name "/page" {"File":{"Name":"f"}}
            APPLIED C.Configs.0.File.UID "5" {"File":{"Name":"f"}}
            APPLIED C.Configs.0.File.GID "6" {"File":{"Name":"f"}}
            APPLIED C.Configs.0.File.Mode 256 {"File":{"Name":"f"}}
            REFUSED C.Configs.0.Runtime {} {"ConfigName":"page"}
            WARNED C.Configs.0.Version "1" {"File":{"Name":"f"}}
            APPLIED C.Isolation "process"
            APPLIED C.Sysctls {"net.core.somaxconn":"1"}
            APPLIED C.CapabilityAdd ["sys_time","NET_ADMIN"]
            APPLIED C.CapabilityDrop ["mknod"]
            APPLIED C.Ulimits.0.Name "nofile" {}
            APPLIED C.Ulimits.0.Soft 1 {"Name":"nofile"}
            APPLIED C.Ulimits.0.Hard 2 {"Name":"nofile"}
            APPLIED C.OomScoreAdj -5
            REFUSED C.OomScoreAdj 4294967297
            WARNED C.Privileged true
            WARNED C.SecurityOpt ["label=disable"]
            WARNED T.PluginSpec {"Name":"plugin"}
            WARNED T.NetworkAttachmentSpec {"ContainerID":"id"}
            APPLIED T.Resources.Limits.NanoCPUs 1000000
            APPLIED T.Resources.Limits.MemoryBytes 8388608
            APPLIED T.Resources.Limits.Pids 10
            APPLIED T.Resources.Reservations.NanoCPUs 1000000
            APPLIED T.Resources.Reservations.MemoryBytes 8388608
            APPLIED T.Resources.Reservations.GenericResources.0.DiscreteResourceSpec.Kind "gpu" {"DiscreteResourceSpec":{"Value":1}}
            APPLIED T.Resources.Reservations.GenericResources.0.DiscreteResourceSpec.Value 2 {"DiscreteResourceSpec":{"Kind":"gpu"}}
            APPLIED T.Resources.Reservations.GenericResources.0.NamedResourceSpec.Kind "gpu" {}
            WARNED T.Resources.Reservations.GenericResources.0.NamedResourceSpec.Value "uuid" {}
            WARNED T.Resources.SwapBytes 0
            WARNED T.Resources.MemorySwappiness 10
            APPLIED T.RestartPolicy.Condition "none"
            APPLIED T.RestartPolicy.Delay 0
            APPLIED T.RestartPolicy.MaxAttempts 2
            APPLIED T.RestartPolicy.Window 1000
            APPLIED T.Placement.Constraints ["node.role\\u0020==\\u0020worker"]
            APPLIED T.Placement.Preferences.0.Spread.SpreadDescriptor "node.labels.zone" {}
            APPLIED T.Placement.MaxReplicas 2
            APPLIED T.Placement.Platforms.0.Architecture "arm64" {}
            APPLIED T.Placement.Platforms.0.OS "linux" {}
            APPLIED T.Networks.0.Target "front" {"Target":"back"}
            APPLIED T.Networks.0.Aliases ["www"] {"Target":"front"}
            APPLIED T.Networks.0.DriverOpts {"a":"b"} {"Target":"front"}
            APPLIED T.LogDriver.Name "local"
            APPLIED T.LogDriver.Options {"a":"b"}
            APPLIED T.ForceUpdate 1
            REFUSED T.ForceUpdate -1
            RETURNED T.Runtime "container"
            REFUSED T.Runtime "plugin"
            APPLIED Mode.Replicated.Replicas 0
            APPLIED Mode.Global {}
            APPLIED Mode.ReplicatedJob.MaxConcurrent 2
            APPLIED Mode.ReplicatedJob.TotalCompletions 3
            APPLIED Mode.GlobalJob {}
            APPLIED UpdateConfig.Parallelism 2
            APPLIED UpdateConfig.Delay 1000
            APPLIED UpdateConfig.FailureAction "rollback"
            APPLIED UpdateConfig.Monitor 1000
            APPLIED UpdateConfig.MaxFailureRatio 0.2
            APPLIED UpdateConfig.Order "start-first"
            APPLIED RollbackConfig.Parallelism 2
            APPLIED RollbackConfig.Delay 1000
            APPLIED RollbackConfig.FailureAction "continue"
            APPLIED RollbackConfig.Monitor 1000
            APPLIED RollbackConfig.MaxFailureRatio 0.2
            APPLIED RollbackConfig.Order "start-first"
            APPLIED Networks.0.Target "front" {"Target":"back"}
            REFUSED Networks.0.Target "" {}
            APPLIED Networks.0.Aliases ["www"] {"Target":"front"}
            APPLIED Networks.0.DriverOpts {"a":"b"} {"Target":"front"}
            APPLIED EndpointSpec.Mode "dnsrr"
            RETURNED EndpointSpec.Ports.0.Name "http" {"TargetPort":80}
            APPLIED EndpointSpec.Ports.0.Protocol "udp" {"TargetPort":80}
            APPLIED EndpointSpec.Ports.0.TargetPort 81 {"TargetPort":80}
            APPLIED EndpointSpec.Ports.0.PublishedPort 8080 {"TargetPort":80}
            APPLIED EndpointSpec.Ports.0.PublishMode "host" {"TargetPort":80}
            APPLIED EndpointSpec.Ports.0.HostIP "127.0.0.1" {"TargetPort":80}
            WARNED C.HealthChek {"Test":["NONE"]}
            """;

    enum Outcome {
        /** Changes the spec, and inspect returns it. */
        APPLIED,
        /** Has no effect in Docker on Linux either, and inspect returns it. */
        RETURNED,
        WARNED,
        REFUSED
    }

    record Field(Outcome outcome, String path, JsonNode value, String siblings) {
        /** A minimal request, with or without this field. {@code spelling} changes the names on its path. */
        ObjectNode request(boolean withField, UnaryOperator<String> spelling) {
            var request = (ObjectNode) Submission.json("{'TaskTemplate':{'ContainerSpec':{'Image':'app:1'}}}");
            var names = List.of(path.split("\\.", -1));
            var parent = request;
            for (int i = 0; i < names.size() - 1; i++) {
                var name = spelling.apply(names.get(i));
                var present = parent.remove(names.get(i));
                var child = present instanceof ObjectNode object ? object : request.objectNode();
                if (names.get(i + 1).equals("0")) {
                    child = (ObjectNode) Submission.json(siblings);
                    parent.putArray(name).add(child);
                    i++;
                } else {
                    parent.set(name, child);
                }
                parent = child;
            }
            if (withField) {
                parent.set(spelling.apply(names.getLast()), value);
            }
            return request;
        }

        /** Docker also returns the deprecated top-level networks in the task template. */
        String pointer() {
            return (path.startsWith("Networks.") ? "/TaskTemplate/" : "/") + path.replace('.', '/');
        }
    }

    static List<Field> fields() {
        return FIELDS.lines()
                .map(line -> line.split(" ", -1))
                .map(words -> new Field(
                        Outcome.valueOf(words[0]),
                        words[1].replaceFirst("^C\\.", CONTAINER).replaceFirst("^T\\.", "TaskTemplate."),
                        Submission.json(words[2]),
                        words.length > 3 ? words[3] : "{}"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("fields")
    void noFieldIsDroppedSilentlyInAnyLetterCase(Field field) throws SpecException {
        check(field, name -> name);
        check(field, name -> name.toLowerCase(Locale.ROOT));
        check(field, name -> name.toUpperCase(Locale.ROOT));
    }

    private static void check(Field field, UnaryOperator<String> spelling) throws SpecException {
        var request = field.request(true, spelling);
        if (field.outcome() == Outcome.REFUSED) {
            assertThatThrownBy(() -> Submission.create(request)).isInstanceOf(SpecException.class);
            return;
        }
        var sent = Submission.create(request);
        if (field.outcome() == Outcome.WARNED) {
            assertThat(sent.warnings())
                    .singleElement()
                    .asString()
                    .startsWithIgnoringCase("ServiceSpec." + field.path().replace(".0", "") + " ");
            return;
        }
        assertThat(sent.warnings()).isEmpty();
        for (var defaults : DefaultValues.values()) {
            var inspected = sent.inspect(defaults);
            assertThat(inspected.at(field.pointer())).isEqualTo(field.value());
            var returned = sent.update(inspected);
            assertThat(returned.spec()).isEqualTo(sent.spec());
            assertThat(returned.warnings()).isEmpty();
        }
        var without = Submission.create(field.request(false, spelling)).spec();
        assertThat(sent.spec().equals(without)).isEqualTo(field.outcome() == Outcome.RETURNED);
        if (field.outcome() == Outcome.APPLIED && !field.path().equals("Name")) {
            assertThat(SpecDiff.between(without, sent.spec()).fields())
                    .as("the plan shows the change")
                    .isNotEmpty();
        }
    }

    @Test
    void everyFieldThatInspectCanShowIsListed() {
        var shown = new ArrayList<String>();
        collect("", Objects.requireNonNull(Shapes.SERVICE.fields().get("Spec")), shown);
        assertThat(fields()).extracting(field -> "." + field.path()).containsAll(shown);
    }

    private static void collect(String path, Shape shape, List<String> paths) {
        if (shape instanceof Shape.Items(Shape.Struct item)) {
            collect(path + ".0", item, paths);
        } else if (shape instanceof Shape.Struct(var fields) && !fields.isEmpty()) {
            fields.forEach((name, field) -> collect(path + "." + name, field, paths));
        } else {
            paths.add(path);
        }
    }
}
