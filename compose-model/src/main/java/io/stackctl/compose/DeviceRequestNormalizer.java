package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Normalizes and binds the keys that ask the engine for devices: {@code gpus}, reservations and CDI names. */
final class DeviceRequestNormalizer {
    private static final String ALL = "all";
    private static final String CAPABILITIES = "capabilities";

    private static final Map<String, ValueNormalizer> KEYS = Map.of(
            CAPABILITIES,
            Normalizers::texts,
            "count",
            DeviceRequestNormalizer::count,
            "device_ids",
            Normalizers::texts,
            "driver",
            Normalizers::text,
            "options",
            Normalizers::pairs);

    private DeviceRequestNormalizer() {}

    /** Normalizes {@code gpus}, which is {@code all} or a list of device requests. */
    static Optional<Yaml> gpus(Yaml value, Context context) {
        if (value instanceof Yaml.Sequence) {
            return Normalizers.list(DeviceRequestNormalizer::request).apply(value, context);
        }
        if (!Normalizers.textOrEmpty(value).equals(ALL)) {
            return context.reject(
                    value.span(),
                    Code.INVALID_VALUE,
                    "`gpus` must be `all` or a list",
                    "for one GPU, write `gpus: [{count: 1}]`");
        }
        return Optional.of(new Yaml.Sequence(List.of(Trees.empty(value.span()).with("count", value)), value.span()));
    }

    /** Normalizes one item of {@code deploy.resources.reservations.devices}. */
    static Optional<Yaml> reservation(Yaml value, Context context) {
        if (value instanceof Yaml.Mapping mapping
                && ValueReader.of(mapping).items(CAPABILITIES).isEmpty()) {
            return context.reject(
                    value.span(),
                    Code.INVALID_RESOURCES,
                    "a device reservation needs `capabilities`",
                    "for example, `capabilities: [gpu]`");
        }
        return request(value, context);
    }

    private static Optional<Yaml> request(Yaml value, Context context) {
        Optional<Yaml.Mapping> request =
                ValueReader.asMapping(value).map(mapping -> Normalizers.apply(mapping, KEYS, context));
        if (request.map(ValueReader::of)
                .filter(reader -> reader.has("count") && reader.has("device_ids"))
                .isPresent()) {
            return context.reject(
                    value.span(),
                    Code.CONFLICTING_KEYS,
                    "this device request has both `count` and `device_ids`",
                    "keep one of them");
        }
        return request.map(Yaml.class::cast);
    }

    private static Optional<Yaml> count(Yaml value, Context context) {
        String text = Normalizers.textOrEmpty(value);
        if (text.equalsIgnoreCase(ALL) || text.equals("-1")) {
            return Optional.of(Yaml.Scalar.text(ALL, value.span()));
        }
        return text.matches("[0-9]{1,9}")
                ? Optional.of(Yaml.Scalar.number(Long.parseLong(text), value.span()))
                : context.reject(
                        value.span(),
                        Code.INVALID_NUMBER,
                        "`count` must be a number of devices, or `all`",
                        "for example, `1`");
    }

    /** Whether the text is a Container Device Interface name, such as {@code nvidia.com/gpu=all}. */
    static boolean isCdi(String device) {
        return device.matches("[\\w.-]+/[\\w.-]+=[\\w.:-]+");
    }

    static List<DeviceRequest> bind(ValueReader service) {
        List<DeviceRequest> requests = new ArrayList<>();
        service.section("deploy")
                .section("resources")
                .section("reservations")
                .mappings("devices")
                .forEach(request -> requests.add(bind(request, List.of())));
        service.mappings("gpus").forEach(request -> requests.add(bind(request, List.of("gpu"))));
        List<String> cdiNames = service.texts("devices").stream()
                .filter(DeviceRequestNormalizer::isCdi)
                .toList();
        if (!cdiNames.isEmpty()) {
            requests.add(new DeviceRequest("cdi", 0, cdiNames, List.of(), new TreeMap<>()));
        }
        return requests.stream().distinct().toList();
    }

    private static DeviceRequest bind(ValueReader request, List<String> implied) {
        List<String> ids = request.texts("device_ids");
        String count = request.text("count").orElse(ids.isEmpty() ? ALL : "0");
        return new DeviceRequest(
                request.text("driver").orElse(""),
                count.equals(ALL) ? DeviceRequest.ALL : Integer.parseInt(count),
                ids,
                Stream.concat(request.texts(CAPABILITIES).stream(), implied.stream())
                        .distinct()
                        .toList(),
                request.pairs("options"));
    }
}
