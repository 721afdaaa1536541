package io.stackctl.e2e;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** DNS queries from inside a container, with busybox's nslookup. */
record DnsQueries(LabTask task, String server) {
    static final String EMBEDDED = "127.0.0.11";

    /** Queries the server in the container's resolv.conf. */
    DnsQueries(LabTask task) {
        this(task, "");
    }

    /** The A records of a name, sorted. */
    List<String> addresses(String name) {
        return addresses(List.of(name)).getOrDefault(name, List.of());
    }

    /** The same for several names, queried concurrently: nslookup retries an unknown name for seconds. */
    Map<String, List<String>> addresses(List<String> names) {
        var script = names.stream()
                .map(name ->
                        "timeout 6 nslookup -type=a %1$s %2$s 2>/dev/null | awk '/^Name:/ {found = 1} found && /^Address/ {print \"%1$s\", $2}' &\n"
                                .formatted(name, server))
                .collect(Collectors.joining("", "", "wait"));
        return task.run(script).stream()
                .sorted()
                .map(line -> List.of(line.split(" ", 2)))
                .collect(Collectors.groupingBy(List::getFirst, Collectors.mapping(List::getLast, Collectors.toList())));
    }

    /** The PTR records of an address. */
    List<String> names(String address) {
        return task.run("timeout 6 nslookup %s %s 2>/dev/null | sed -n 's/.*name = //p'".formatted(address, server));
    }
}
