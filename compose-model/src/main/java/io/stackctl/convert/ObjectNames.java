package io.stackctl.convert;

import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.Network;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.DnsName;
import io.stackctl.yaml.Span;
import java.util.regex.Pattern;

/** Checks the names that objects will have in the cluster. The rules are those of Docker's manager. */
final class ObjectNames {
    private static final Pattern FILE_OBJECT_NAME = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9-_.]*[a-zA-Z0-9])?");
    private static final Pattern STACK_NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_-]*");
    private static final int MAX_FILE_OBJECT_NAME_LENGTH = 64;

    private final StackScope scope;
    private final Diagnostics.Collector diagnostics;

    ObjectNames(StackScope scope, Diagnostics.Collector diagnostics) {
        this.scope = scope;
        this.diagnostics = diagnostics;
    }

    /** Reports a stack name that would make the name of every service invalid. Lengths are checked for each object. */
    boolean checkStack() {
        if (STACK_NAME.matcher(scope.stack()).matches()) {
            return true;
        }
        diagnostics.add(Diagnostic.withoutPosition(
                        Code.INVALID_OBJECT_NAME, "`" + scope.stack() + "` is not a valid stack name")
                .withHelp("use letters, digits, `-` and `_`, and start with a letter or digit"));
        return false;
    }

    void checkService(Service service) {
        check("service", scope.name(service.name()), service.span());
    }

    void checkNetwork(Network network) {
        if (!network.external()) {
            String name = scope.name(network.key(), network.name());
            if (checkLength("network", name, network.span(), DnsName.LONGEST) && !DnsName.validForNetwork(name)) {
                reportInvalidName(
                        "network",
                        name,
                        network.span(),
                        "use letters, digits, `-`, `_` and `.`, and start and end with a letter or digit");
            }
        }
    }

    void checkFileObject(FileObject object) {
        if (!object.external()) {
            String name = scope.name(object.key(), object.name());
            if (checkLength("secret or config", name, object.span(), MAX_FILE_OBJECT_NAME_LENGTH)
                    && !FILE_OBJECT_NAME.matcher(name).matches()) {
                reportInvalidName(
                        "secret or config",
                        name,
                        object.span(),
                        "use letters, digits, `-`, `_` and `.`, and start and end with a letter or digit");
            }
        }
    }

    private void check(String kind, String name, Span span) {
        if (checkLength(kind, name, span, DnsName.LONGEST) && !DnsName.valid(name)) {
            reportInvalidName(kind, name, span, "use letters, digits, `-` and `_`; no `.`");
        }
    }

    private boolean checkLength(String kind, String name, Span span, int maxLength) {
        if (name.length() > maxLength) {
            diagnostics.add(Diagnostic.at(
                            span,
                            Code.INVALID_OBJECT_NAME,
                            kind + " name `" + name + "` is too long: " + name.length() + " characters")
                    .withLabel("the limit is " + maxLength + ", including the stack name"));
        }
        return name.length() <= maxLength;
    }

    private void reportInvalidName(String kind, String name, Span span, String remedy) {
        diagnostics.add(Diagnostic.at(span, Code.INVALID_OBJECT_NAME, "`" + name + "` is not a valid " + kind + " name")
                .withLabel(remedy));
    }
}
