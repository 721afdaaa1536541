package io.stackctl.convert;

import io.stackctl.compose.Sizes;
import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.option.TmpfsOptions;
import io.stackctl.spec.MountSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses one entry of a service's {@code tmpfs}, written as {@code path} or {@code path:options}. */
final class TmpfsEntry {
    private static final int OCTAL = 8;
    private static final String SIZE = "size=";
    private static final String MODE = "mode=";

    private TmpfsEntry() {}

    static MountSpec.Tmpfs parse(Located<String> entry, Diagnostics.Collector diagnostics) {
        String[] parts = entry.value().split(":", 2);
        boolean readOnly = false;
        long size = 0;
        Optional<Integer> mode = Optional.empty();
        List<String> others = new ArrayList<>();
        for (String option : TmpfsOptions.split(parts.length > 1 ? parts[1] : "")) {
            OptionalLong bytes =
                    option.startsWith(SIZE) ? Sizes.parse(option.substring(SIZE.length())) : OptionalLong.empty();
            if (option.equals("ro") || option.equals("rw")) {
                readOnly = option.equals("ro");
            } else if (bytes.isPresent()) {
                size = bytes.getAsLong();
                others.removeIf(other -> other.startsWith(SIZE));
            } else if (option.matches(MODE + "0*[0-7]{1,4}")) {
                mode = Optional.of(Integer.parseInt(option.substring(MODE.length()), OCTAL));
            } else if (TmpfsOptions.isSupported(option)) {
                others.add(option);
            } else if (!option.isEmpty() && !option.equals("defaults")) {
                diagnostics.add(
                        Diagnostic.at(entry.span(), Code.IGNORED_KEY, "the tmpfs option `" + option + "` has no effect")
                                .withLabel(
                                        "correct or remove it; valid examples are `size=64m`, `mode=1777`, `uid=33` and `exec`"));
            }
        }
        return new MountSpec.Tmpfs(parts[0], readOnly, size, mode, TmpfsOptions.normalize(others));
    }
}
