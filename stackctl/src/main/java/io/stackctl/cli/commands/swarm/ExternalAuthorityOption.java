package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cluster.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The {@code --external-ca} option, in Docker's syntax: an external CA that signs node certificates. */
final class ExternalAuthorityOption {
    private static final String PROTOCOL = "cfssl";

    @Option(
            names = "--external-ca",
            paramLabel = "SPEC",
            description = "Certificate signing endpoint: protocol=cfssl,url=https://...[,cacert=FILE]; may be repeated")
    private List<String> specs = new ArrayList<>();

    boolean isSpecified() {
        return !specs.isEmpty();
    }

    List<Trust.External> authorities() throws CommandException {
        var authorities = new ArrayList<Trust.External>();
        for (var spec : specs) {
            authorities.add(parse(spec));
        }
        return authorities;
    }

    private static Trust.External parse(String spec) throws CommandException {
        var fields = new TreeMap<String, String>();
        for (var field : spec.split(",", -1)) {
            int equals = field.indexOf('=');
            if (equals < 0) {
                throw CommandException.error("invalid field '" + field + "' must be a key=value pair");
            }
            fields.put(field.substring(0, equals).strip().toLowerCase(Locale.ROOT), field.substring(equals + 1));
        }
        var protocol = fields.get("protocol");
        if (protocol == null) {
            throw CommandException.error("the external-ca option needs a protocol= parameter");
        }
        if (!protocol.equalsIgnoreCase(PROTOCOL)) {
            throw CommandException.error("unrecognized external CA protocol " + protocol);
        }
        var url = fields.get("url");
        if (url == null) {
            throw CommandException.error("the external-ca option needs a url= parameter");
        }
        return new Trust.External(url, readFile(fields.getOrDefault("cacert", ""), "CA certificate"));
    }

    /** Returns the file's content, or an empty string if no file is given. */
    static String readFile(String file, String description) throws CommandException {
        if (file.isEmpty()) {
            return "";
        }
        try {
            return Files.readString(Path.of(file));
        } catch (IOException failure) {
            throw FileErrors.unreadableSecret(description, failure);
        }
    }
}
