package io.stackctl.node.control.registry;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.plan.Images;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Images whose current digest could not be obtained from their registry. They must not be reported as unchanged.
 *
 * @param services the names of the services that use these images
 * @param warnings one warning per image
 * @param errors the registry's error for each image
 * @param unavailable the images whose registry is down, as opposed to one that denies access or lacks the image
 * @param notes remarks about images that were found
 */
public record UncheckedImages(
        List<String> services,
        List<String> warnings,
        SortedMap<String, String> errors,
        List<String> unavailable,
        List<String> notes) {
    public static final UncheckedImages NONE =
            new UncheckedImages(List.of(), List.of(), Immutable.emptyMap(), List.of(), List.of());

    private static final int MAX_LISTED_SERVICES = 5;

    public UncheckedImages {
        services = List.copyOf(services);
        warnings = List.copyOf(warnings);
        errors = Immutable.sorted(errors);
        unavailable = List.copyOf(unavailable);
        notes = List.copyOf(notes);
    }

    static UncheckedImages of(List<ServiceSpec> requested, RegistryLookups lookups, List<String> notes) {
        var services = new ArrayList<String>();
        var warnings = new ArrayList<String>();
        var errors = new TreeMap<String, String>();
        lookups.failed().forEach((image, reason) -> {
            var names = requested.stream()
                    .filter(service -> service.container().image().equals(image) && ImageDigests.pinnable(service))
                    .map(ServiceSpec::name)
                    .toList();
            if (names.isEmpty()) {
                return; // The compose file already pins this image.
            }
            services.addAll(names);
            errors.put(image, reason);
            warnings.add(
                    "cannot resolve the digest of image " + image + " for " + formatServices(names) + ": " + reason);
        });
        return new UncheckedImages(services, warnings, errors, List.copyOf(lookups.unavailable()), notes);
    }

    public UncheckedImages withWarnings(List<String> more) {
        return new UncheckedImages(
                services, Stream.concat(more.stream(), warnings.stream()).toList(), errors, unavailable, notes);
    }

    /** Of the services after their lookups, returns those that have recorded a digest for a tag that may have moved since. */
    public List<ServiceSpec> withRecordedDigest(List<ServiceSpec> requested, ClusterState state) {
        return requested.stream()
                .filter(service -> services.contains(service.name()))
                .filter(service -> Lookup.serviceByName(state, service.name())
                        .filter(live -> Images.hasKnownDigest(service, state.spec(live)))
                        .isPresent())
                .toList();
    }

    public boolean isRegistryDown(ServiceSpec service) {
        return unavailable.contains(service.container().image());
    }

    /** Adds a warning that names the services that a deploy leaves on their recorded digests. */
    public UncheckedImages keeping(List<ServiceSpec> kept) {
        if (kept.isEmpty()) {
            return this;
        }
        String warning = formatServices(kept.stream().map(ServiceSpec::name).toList())
                + (kept.size() == 1 ? " keeps its recorded digest" : " keep their recorded digests")
                + "; to check for a newer image, deploy again when the registry is available";
        return new UncheckedImages(
                services, Stream.concat(warnings.stream(), Stream.of(warning)).toList(), errors, unavailable, notes);
    }

    /** Describes the failed lookups of some of the unchecked services. Empty if there are none. */
    public Optional<String> describe(List<ServiceSpec> unchecked) {
        var users = new TreeMap<String, List<String>>();
        for (var service : unchecked) {
            users.computeIfAbsent(service.container().image(), _ -> new ArrayList<>())
                    .add(service.name());
        }
        if (users.isEmpty()) {
            return Optional.empty();
        }
        var first = users.firstEntry();
        return Optional.of("cannot look up image " + first.getKey() + " of " + formatServices(first.getValue())
                + (users.size() > 1 ? ", and " + (users.size() - 1) + " more" : "") + ": "
                + errors.get(first.getKey()));
    }

    /** Returns the warnings, followed by the notes. */
    public List<String> messages() {
        return Stream.concat(warnings.stream(), notes.stream()).toList();
    }

    private static String formatServices(List<String> services) {
        int more = services.size() - MAX_LISTED_SERVICES;
        return (services.size() == 1 ? "service " : "services ")
                + services.stream().limit(MAX_LISTED_SERVICES).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
