package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Yaml;

/** Limits the number of ports before ranges are expanded, because a few lines could otherwise exhaust memory. */
final class PortRangeCheck {
    private PortRangeCheck() {}

    /** Returns whether the file is within the limit, and reports the entry that exceeds it if not. */
    static boolean passes(Yaml.Mapping file, Diagnostics.Collector diagnostics) {
        long total = 0;
        for (Yaml.Entry service : ValueReader.of(file).section("services").entries()) {
            if (!(service.value() instanceof Yaml.Mapping mapping)) {
                continue;
            }
            for (Yaml item : ValueReader.of(mapping).items("ports")) {
                String text = Normalizers.textOrEmpty(item);
                if (text.indexOf('-') >= 0 && PortSyntax.parse(text) instanceof PortSyntax.Parsed(var ports)) {
                    total += ports.size();
                }
                if (total > Limits.MAX_RANGE_PORTS_PER_FILE) {
                    diagnostics.add(Diagnostic.at(
                                    item.span(),
                                    Code.LIMIT_EXCEEDED,
                                    "the port ranges of this file have too many ports: the limit is "
                                            + Limits.MAX_RANGE_PORTS_PER_FILE)
                            .withLabel("use smaller ranges, or `network_mode: host`"));
                    return false;
                }
            }
        }
        return true;
    }
}
