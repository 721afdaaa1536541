package io.stackctl.compose;

import io.stackctl.compose.model.Deploy;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Schedule;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.spec.CronExpression;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Normalizes and validates {@code x-schedule}: a cron expression, or a mapping that contains one. */
final class ScheduleExtension {
    static final String KEY = "x-schedule";

    private static final String CRON = "cron";
    static final List<String> KEYS = List.of(CRON, "timezone", "overlap", "keep");
    private static final List<String> OVERLAPS = List.of("skip", "replace", "allow");
    private static final String JOB = "replicated-job";

    private final Diagnostics.Collector diagnostics;

    private ScheduleExtension(Diagnostics.Collector diagnostics) {
        this.diagnostics = diagnostics;
    }

    static Optional<Yaml> apply(Yaml value, Context context) {
        return switch (value) {
            case Yaml.Scalar scalar ->
                Optional.of(Yaml.Mapping.of(
                        List.of(new Yaml.Entry(new Yaml.Key(CRON, scalar.span()), scalar)), scalar.span()));
            case Yaml.Mapping mapping -> {
                mapping.entries().values().stream()
                        .filter(entry -> !KEYS.contains(entry.key().name()))
                        .forEach(entry -> context.warn(
                                entry.key().span(),
                                Code.UNKNOWN_KEY,
                                "unknown key `" + entry.key().name() + "` in `" + KEY + "`",
                                "use " + String.join(", ", KEYS)));
                yield mapping.get(CRON).isPresent()
                        ? Optional.of(mapping)
                        : context.reject(
                                mapping.span(),
                                Code.INVALID_VALUE,
                                "`" + KEY + "` requires the key `cron`",
                                "for example, `0 3 * * *`");
            }
            case Yaml.Sequence list ->
                context.reject(
                        list.span(),
                        Code.INVALID_VALUE,
                        "`" + KEY + "` must be a cron expression or a mapping",
                        "for example, `0 3 * * *`");
        };
    }

    static Optional<Schedule> bind(ValueReader service) {
        return service.mappingAt(KEY)
                .flatMap(schedule -> schedule.located(CRON)
                        .map(cron -> new Schedule(
                                cron,
                                schedule.located("timezone"),
                                schedule.located("overlap"),
                                schedule.located("keep"))));
    }

    static void check(Schedule schedule, Deploy deploy, Diagnostics.Collector diagnostics) {
        new ScheduleExtension(diagnostics).check(schedule, deploy);
    }

    private void check(Schedule schedule, Deploy deploy) {
        var mode = deploy.mode().map(Located::value).orElse("replicated");
        if (!mode.equals(JOB)) {
            report(
                    deploy.mode().map(Located::span).orElse(schedule.cron().span()),
                    Code.CONFLICTING_KEYS,
                    "`" + KEY + "` cannot be used with mode `" + mode + "`",
                    "a scheduled service must be a job; set `deploy: {mode: " + JOB + "}`");
        }
        problem(schedule.cron().value())
                .ifPresent(reason -> report(
                        schedule.cron().span(),
                        Code.INVALID_VALUE,
                        "`" + schedule.cron().value() + "` is not a valid cron schedule",
                        reason));
        schedule.timezone()
                .filter(zone -> !ZoneId.getAvailableZoneIds().contains(zone.value()))
                .ifPresent(zone -> report(
                        zone.span(),
                        Code.INVALID_VALUE,
                        "unknown time zone `" + zone.value() + "`",
                        Suggestion.didYouMean(zone.value(), ZoneId.getAvailableZoneIds())
                                .orElse("for example, `Europe/Berlin`")));
        schedule.overlap()
                .filter(overlap -> !OVERLAPS.contains(overlap.value().toLowerCase(Locale.ROOT)))
                .ifPresent(overlap -> report(
                        overlap.span(),
                        Code.INVALID_VALUE,
                        "`" + overlap.value() + "` is not a valid value for `overlap`",
                        "use " + String.join(", ", OVERLAPS)));
        schedule.keep()
                .filter(keep -> !keep.value().matches("[1-9]\\d?|100"))
                .ifPresent(keep -> report(
                        keep.span(),
                        Code.INVALID_VALUE,
                        "`keep` must be a number of runs from 1 to " + io.stackctl.spec.Schedule.KEEP_MOST,
                        "for example, `3`"));
    }

    /** Returns why the cron expression is invalid, or empty if it is valid. */
    private static Optional<String> problem(String cron) {
        try {
            var _ = CronExpression.parseSubmitted(cron);
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    private void report(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
    }
}
