package io.stackctl.cli.compose;

import io.stackctl.option.LabelSetting;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;

/**
 * Keeps a {@link LabelSetting} from managers that would store it as an ordinary label, and neither judge it nor choose a
 * node that applies it.
 *
 * @param format the log format of the oldest manager
 */
record SupportedSettings(int format) {
    static boolean anyIn(StackSpec stack) {
        return stack.services().stream().anyMatch(service -> LabelSetting.requiredFormat(service.container()) > 0);
    }

    StackSpec apply(StackSpec stack) {
        return stack.withServices(stack.services().stream().map(this::apply).toList());
    }

    private ServiceSpec apply(ServiceSpec service) {
        return service.withContainer(LabelSetting.limitedTo(format, service.container()));
    }

    /** One warning for each setting that {@link #apply} removes. */
    List<String> warnings(StackSpec stack) {
        return stack.services().stream()
                .flatMap(service -> omittedLabels(service).stream()
                        .map(label ->
                                "WARNING: %s: `%s` does not get `%s` until you upgrade every manager and deploy again"
                                        .formatted(
                                                service.name(),
                                                LabelSetting.fieldName(label).orElse(label),
                                                service.container().labels().get(label))))
                .toList();
    }

    private List<String> omittedLabels(ServiceSpec service) {
        var kept = apply(service).container().labels();
        return service.container().labels().keySet().stream()
                .filter(label -> !kept.containsKey(label))
                .toList();
    }
}
