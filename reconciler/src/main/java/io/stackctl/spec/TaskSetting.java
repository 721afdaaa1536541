package io.stackctl.spec;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A part of a spec that cannot change without replacing tasks. Rollouts and plans both decide by {@link #ALL}. */
final class TaskSetting<T> {
    /** The image is first, because most updates change it. */
    static final List<TaskSetting<?>> ALL = List.of(
            exact("image", spec -> spec.container().image()),
            exact("force update", ServiceSpec::forceUpdate),
            new TaskSetting<>("environment", spec -> spec.container().command().environment(), NormalForm::environment),
            new TaskSetting<>("command", spec -> spec.container().command(), NormalForm::command),
            new TaskSetting<>("volumes", spec -> spec.container().mounts(), NormalForm::mounts),
            new TaskSetting<>("container", ServiceSpec::container, NormalForm::container),
            new TaskSetting<>("deploy.resources", ServiceSpec::resources, NormalForm::resources),
            new TaskSetting<>("networks", ServiceSpec::networks, NormalForm::networks),
            new TaskSetting<>("ports", TaskSetting::hostPorts, NormalForm::ports),
            exact("x-lease", spec -> spec.timings().lease()),
            exact("deploy.labels " + AnonymousVolumes.LABEL, AnonymousVolumes::generationInNames));

    private final String name;
    private final Function<ServiceSpec, T> value;
    private final UnaryOperator<T> normalForm;

    private TaskSetting(String name, Function<ServiceSpec, T> value, UnaryOperator<T> normalForm) {
        this.name = name;
        this.value = value;
        this.normalForm = normalForm;
    }

    /** What a plan calls the part if it has no more specific field to show. */
    String name() {
        return name;
    }

    private static <T> TaskSetting<T> exact(String name, Function<ServiceSpec, T> value) {
        return new TaskSetting<>(name, value, UnaryOperator.identity());
    }

    /** Normalizes only unequal values, because the reconciler calls this for every task. */
    boolean differs(ServiceSpec first, ServiceSpec second) {
        T one = value.apply(first);
        T other = value.apply(second);
        return !one.equals(other) && !normalForm.apply(one).equals(normalForm.apply(other));
    }

    /** The host-mode ports, which the containers publish themselves. */
    private static List<PortSpec> hostPorts(ServiceSpec spec) {
        return spec.ports().stream()
                .filter(port -> port.mode() == PortSpec.PublishMode.HOST)
                .toList();
    }
}
