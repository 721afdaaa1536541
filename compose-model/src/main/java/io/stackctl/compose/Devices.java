package io.stackctl.compose;

import io.stackctl.spec.NodeAccess.Device;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses host devices: {@code /dev/source[:/dev/target[:rwm]]}, or a mapping of the same three parts. */
final class Devices {
    private static final String ALL_PERMISSIONS = "rwm";
    private static final int MAX_PARTS = 3;

    private Devices() {}

    /** Normalizes each device to a string. */
    static Optional<Yaml> normalize(Yaml value, Context context) {
        List<Yaml> devices = new ArrayList<>();
        if (value instanceof Yaml.Sequence sequence) {
            sequence.items()
                    .forEach(item -> Normalizers.scalarText(item)
                            .or(() -> ValueReader.asMapping(item).map(Devices::text))
                            .ifPresent(text -> devices.add(Yaml.Scalar.text(text, item.span()))));
        }
        return devices.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(devices, value.span()));
    }

    private static String text(Yaml.Mapping mapping) {
        ValueReader device = ValueReader.of(mapping);
        String source = device.text("source").orElse("");
        return source + ":" + device.text("target").orElse(source) + ":"
                + device.text("permissions").orElse(ALL_PERMISSIONS);
    }

    /** Returns the device, or empty if the text is not a valid mapping of device paths. */
    static Optional<Device> parse(String text) {
        String[] parts = text.split(":", -1);
        boolean permissionsOnly = parts.length == 2 && isPermissions(parts[1]);
        String target = parts.length > 1 && !permissionsOnly ? parts[1] : parts[0];
        String permissions = permissionsOnly ? parts[1] : parts.length == MAX_PARTS ? parts[2] : ALL_PERMISSIONS;
        boolean valid = parts.length <= MAX_PARTS
                && parts[0].startsWith("/")
                && target.startsWith("/")
                && isPermissions(permissions);
        return valid ? Optional.of(new Device(parts[0], target, permissions)) : Optional.empty();
    }

    private static boolean isPermissions(String text) {
        return text.matches("[rwm]{1,3}");
    }
}
