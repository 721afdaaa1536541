package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Network;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.plan.rules.TemplateRules;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Subnet;
import io.stackctl.yaml.Span;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a file can be deployed: references resolve, files are readable, and values are within the cluster's
 * limits. Docker detects most of these errors only after it has started changing the cluster.
 */
final class CrossCheck {
    private final ComposeFile file;
    private final Files files;
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;

    private CrossCheck(ComposeFile file, Files files, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.file = file;
        this.files = files;
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    /** {@code declaredServices} includes those of inactive profiles. */
    static void check(
            ComposeFile file,
            Set<String> declaredServices,
            Files files,
            ComposeDialect dialect,
            Diagnostics.Collector diagnostics) {
        new CrossCheck(file, files, dialect, diagnostics).check(declaredServices);
    }

    private void check(Set<String> declaredServices) {
        file.services().values().forEach(service -> {
            new ServiceCheck(file, service, dialect, diagnostics).check();
            new DeployCheck(service, dialect, diagnostics).check();
            service.build().ifPresent(build -> new BuildCheck(file, diagnostics).check(service, build));
        });
        if (dialect != ComposeDialect.DOCKER_STACK) {
            file.networks().values().forEach(this::checkSubnets);
            new DependencyCheck(file, declaredServices, diagnostics).check();
            BackupExtension.check(file, diagnostics);
            ConcurrentExtension.check(file, diagnostics);
            StandbyExtension.check(file, diagnostics);
        }
        checkContents("secret", file.deployedSecrets(), Limits.SECRET_BYTES);
        checkContents("config", file.configs(), Limits.CONFIG_BYTES);
    }

    private void checkSubnets(Network network) {
        if (!network.external()) {
            Map<Boolean, List<Network.Pool>> pools =
                    network.pools().stream().collect(Collectors.partitioningBy(Network.Pool::isIpv6));
            pools.getOrDefault(false, List.of()).forEach(this::checkPool);
            pools.getOrDefault(true, List.of()).forEach(pool -> checkIpv6(network, pool));
            pools.values().stream()
                    .flatMap(family -> family.stream().skip(1))
                    .forEach(pool -> diagnostics.add(
                            Diagnostic.at(pool.subnet().span(), Code.IGNORED_KEY, "a second subnet has no effect")
                                    .withLabel("a network allocates addresses only from its first subnet")));
        }
    }

    private void checkIpv6(Network network, Network.Pool pool) {
        String text = pool.subnet().value();
        Optional<Ipv6Subnet> subnet = Ipv6Subnet.parse(text);
        if (subnet.isEmpty()) {
            reportInvalidSubnet(
                    pool.subnet(),
                    "`" + text + "` is not a valid IPv6 subnet",
                    "use CIDR notation, such as `fd00:1:2:3::/64`");
        } else if (!network.ipv6()) {
            reportInvalidSubnet(
                    pool.subnet(),
                    "network `" + network.key() + "` does not have IPv6 enabled",
                    "add `enable_ipv6: true` to the network");
        } else if (subnet.get().prefix() > Ipv6Subnet.LONGEST) {
            reportInvalidSubnet(
                    pool.subnet(),
                    "subnet `" + text + "` is too small",
                    "each IPv6 address embeds the container's IPv4 address; use a prefix length of "
                            + Ipv6Subnet.LONGEST + " or less");
        }
        Stream.of(pool.gateway(), pool.range())
                .flatMap(Optional::stream)
                .forEach(ignored -> diagnostics.add(
                        Diagnostic.at(ignored.span(), Code.IGNORED_KEY, "`" + ignored.value() + "` has no effect")
                                .withLabel("IPv6 addresses are derived from the IPv4 addresses")));
    }

    private void reportInvalidSubnet(Located<String> value, String message, String remedy) {
        diagnostics.add(
                Diagnostic.at(value.span(), Code.INVALID_SUBNET, message).withLabel(remedy));
    }

    private void checkPool(Network.Pool pool) {
        checkSubnet(pool.subnet());
        pool.range().ifPresent(this::checkSubnet);
        pool.gateway()
                .filter(gateway -> Ipv4Address.parse(gateway.value()).isEmpty())
                .ifPresent(gateway -> diagnostics.add(Diagnostic.at(
                                gateway.span(),
                                Code.INVALID_SUBNET,
                                "`" + gateway.value() + "` is not a valid IPv4 address")
                        .withLabel("use an address in the subnet")));
    }

    private void checkSubnet(Located<String> subnet) {
        if (Subnet.parse(subnet.value()).isEmpty()) {
            diagnostics.add(Diagnostic.at(
                            subnet.span(), Code.INVALID_SUBNET, "`" + subnet.value() + "` is not a valid IPv4 subnet")
                    .withLabel("use CIDR notation, such as `10.1.0.0/24`"));
        }
    }

    private void checkContents(String kind, SortedMap<String, FileObject> objects, int limit) {
        for (FileObject object : objects.values()) {
            object.driver()
                    .filter(_ -> dialect != ComposeDialect.DOCKER_STACK)
                    .ifPresent(driver -> diagnostics.add(
                            Diagnostic.at(driver.span(), Code.FORBIDDEN_KEY, kind + " drivers are not supported")
                                    .withLabel("use `file`, or `external: true`")));
            if (!object.external()) {
                checkTemplateDriver(object);
                object.variable()
                        .filter(_ -> object.content().isEmpty())
                        .ifPresent(variable -> reportUnset(kind, object, variable));
                object.content()
                        .ifPresent(content -> checkContent(
                                kind, object, content.span(), content.value().getBytes(StandardCharsets.UTF_8), limit));
                object.file().ifPresent(path -> checkContent(kind, object, path, limit));
            }
        }
    }

    private void reportUnset(String kind, FileObject object, Located<String> variable) {
        diagnostics.add(Diagnostic.at(
                        variable.span(),
                        Code.REQUIRED_VARIABLE,
                        "variable `" + variable.value() + "`, which provides the content of " + kind + " `"
                                + object.key() + "`, is not set")
                .withLabel("set it in the environment of this command"));
    }

    private void checkTemplateDriver(FileObject object) {
        object.templateDriver()
                .filter(driver -> dialect != ComposeDialect.DOCKER_STACK && !driver.equals(ContentVersion.GOLANG))
                .ifPresent(driver -> diagnostics.add(
                        Diagnostic.at(object.span(), Code.INVALID_VALUE, "unknown template driver `" + driver + "`")
                                .withLabel("use `template_driver: golang`")));
    }

    private void checkContent(String kind, FileObject object, Span span, byte[] content, int limit) {
        checkSize(kind, object, span, content.length, limit);
        if (dialect != ComposeDialect.DOCKER_STACK && object.templateDriver().isPresent()) {
            TemplateRules.checkContent(new String(content, StandardCharsets.UTF_8), kind.equals("secret"))
                    .ifPresent(problem -> diagnostics.add(
                            Diagnostic.at(span, Code.INVALID_VALUE, kind + " `" + object.key() + "` " + problem)
                                    .withLabel("fix the template, or remove `template_driver`")));
        }
    }

    private void checkSize(String kind, FileObject object, Span span, int size, int limit) {
        boolean refused = size == 0 ? dialect != ComposeDialect.PROJECT : size >= limit;
        if (dialect != ComposeDialect.DOCKER_STACK && refused) {
            String remedy = size == 0
                    ? "add content or remove the " + kind + "; only `--project` accepts an empty one"
                    : "the limit is " + (limit - 1) + " bytes; put the file in an image or a volume";
            diagnostics.add(Diagnostic.at(
                            span, Code.INVALID_CONTENT_SIZE, kind + " `" + object.key() + "` has " + size + " bytes")
                    .withLabel(remedy));
        }
    }

    private void checkContent(String kind, FileObject object, Located<String> path, int limit) {
        switch (files.read(path.value())) {
            case Files.Content.Failed(var reason) ->
                diagnostics.add(Diagnostic.at(
                                path.span(),
                                Code.UNREADABLE_FILE,
                                "cannot read the file of " + kind + " `" + object.key() + "`: " + reason)
                        .withLabel(path.value()));
            case Files.Content.Found found -> checkContent(kind, object, path.span(), found.bytes(), limit);
        }
    }
}
