package io.stackctl.compose;

import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Network;
import io.stackctl.compose.model.Volume;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Binds top-level networks, volumes, secrets and configs. */
final class ObjectBinder {
    private ObjectBinder() {}

    static Network network(Yaml.Key key, ValueReader network) {
        List<Network.Pool> pools = new ArrayList<>();
        network.section("ipam")
                .mappings("config")
                .forEach(pool -> pool.located("subnet")
                        .ifPresent(subnet -> pools.add(
                                new Network.Pool(subnet, pool.located("gateway"), pool.located("ip_range")))));
        return new Network(
                key.name(),
                key.span(),
                network.flag("external"),
                network.located("name"),
                network.text("driver"),
                network.pairs("driver_opts"),
                network.flag("internal"),
                network.flag("attachable"),
                network.pairs("labels"),
                pools,
                network.section("ipam").text("driver"),
                network.flag("enable_ipv6"));
    }

    static Volume volume(Yaml.Key key, ValueReader volume) {
        return new Volume(
                key.name(),
                key.span(),
                volume.flag("external"),
                volume.located("name"),
                volume.text("driver"),
                volume.pairs("driver_opts"),
                volume.pairs("labels"),
                volume.flag(ObjectNormalizer.DISPOSABLE));
    }

    static FileObject fileObject(Yaml.Key key, ValueReader object, Function<Span, Environment> environment) {
        return new FileObject(
                key.name(),
                key.span(),
                object.flag("external"),
                object.located("name"),
                object.located("file"),
                content(object, environment),
                object.located("environment"),
                object.located("driver"),
                object.pairs("driver_opts"),
                object.pairs("labels"),
                object.text("template_driver"));
    }

    /** Returns the inline content of a secret or config, or else the value of its variable. */
    static Optional<Located<String>> content(ValueReader object, Function<Span, Environment> environment) {
        return object.located("content")
                .or(() -> object.located("environment")
                        .flatMap(name -> environment
                                .apply(name.span())
                                .get(name.value())
                                .map(text -> new Located<>(text, name.span()))));
    }
}
