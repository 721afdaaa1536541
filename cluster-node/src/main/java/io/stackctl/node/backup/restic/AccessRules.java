package io.stackctl.node.backup.restic;

import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which repository settings restic may receive, and keeps their secrets out of messages. */
final class AccessRules {
    /** Restic passes the host of sftp and the remote of rclone to other programs, so neither may look like an option. */
    private static final Pattern LOCATION = Pattern.compile(String.join(
            "|",
            "/.+",
            "(s3|b2|azure|gs|swift):\\w.*",
            "rest:https?://.+",
            "sftp:(//)?(\\w[\\w.-]*@)?(\\w[\\w.-]*|\\[[0-9a-fA-F:]+])[:/][^@]+",
            "rclone:\\w[\\w.-]*:.*"));

    private static final Pattern ALLOWED_VARIABLE = Pattern.compile(String.join(
            "|",
            "AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN|DEFAULT_REGION)",
            "B2_ACCOUNT_(ID|KEY)",
            "AZURE_(ACCOUNT_(NAME|KEY|SAS)|ENDPOINT_SUFFIX)",
            "GOOGLE_(PROJECT_ID|ACCESS_TOKEN|APPLICATION_CREDENTIALS)",
            "OS_[A-Z_]+|ST_(AUTH|USER|KEY)",
            "RESTIC_REST_(USERNAME|PASSWORD)",
            "(HTTPS?|NO)_PROXY|(https?|no)_proxy"));
    private static final Pattern SECRET_VARIABLE = Pattern.compile("KEY|SECRET|TOKEN|PASSWORD|SAS");
    private static final Pattern URL_USER_INFO = Pattern.compile("(?s)(https?://)(.*)@");

    /**
     * The credential variables that each storage backend requires. Without them, some backends would query the cloud's
     * metadata service.
     */
    private static final Map<String, List<String>> REQUIRED_VARIABLES = Map.of(
            "s3",
            List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"),
            "b2",
            List.of("B2_ACCOUNT_ID", "B2_ACCOUNT_KEY"),
            "azure",
            List.of("AZURE_ACCOUNT_NAME", "AZURE_ACCOUNT_KEY or AZURE_ACCOUNT_SAS"),
            "gs",
            List.of("GOOGLE_APPLICATION_CREDENTIALS or GOOGLE_ACCESS_TOKEN"));

    private AccessRules() {}

    static void validate(ResticAccess access) throws IOException {
        var location = access.getLocation();
        require(
                isSingleLine(location) && LOCATION.matcher(location).matches(),
                "invalid repository location; use an absolute path or a restic location such as s3:https://HOST/BUCKET, sftp:USER@HOST:/PATH or rest:https://HOST/");
        require(
                !access.getPassword().isEmpty() && isSingleLine(access.getPassword()),
                "the passphrase must be one line of text");
        require(access.getKeyId().matches("[0-9a-f]{0,64}"), "invalid key ID; add the repository again");
        var certificate = access.getCaCertificate();
        require(
                certificate.isEmpty()
                        || (certificate.contains("-----BEGIN CERTIFICATE-----")
                                && certificate.indexOf(0) < 0
                                && certificate.length() <= ResticLimits.MAX_CERTIFICATE_LENGTH),
                "the CA certificate must be a PEM file of at most 64 KiB");
        var variables = Pairs.fromMessages(access.getEnvironmentList());
        for (var variable : variables.entrySet()) {
            var name = variable.getKey();
            require(
                    ALLOWED_VARIABLE.matcher(name).matches(),
                    (name.matches("[A-Z][A-Z0-9_]{0,63}") ? name : "a variable")
                            + " is not allowed; set only the storage's credentials, such as AWS_ACCESS_KEY_ID, and proxy variables");
            require(
                    isSingleLine(variable.getValue()) && variable.getValue().matches("\\p{ASCII}*"),
                    "the value of " + name + " must be one line of ASCII text");
        }
        var backend = location.split(":", 2)[0];
        for (var names : REQUIRED_VARIABLES.getOrDefault(backend, List.of())) {
            require(
                    Stream.of(names.split(" or "))
                            .anyMatch(name -> !variables.getOrDefault(name, "").isBlank()),
                    "a repository on " + backend + " needs the credential " + names);
        }
    }

    static boolean isDirectory(ResticAccess access) {
        return access.getLocation().startsWith("/");
    }

    private static boolean isSingleLine(String text) {
        return text.length() <= ResticLimits.MAX_SETTING_LENGTH
                && text.chars().noneMatch(c -> c != '\t' && Character.isISOControl(c));
    }

    private static void require(boolean condition, String message) throws IOException {
        if (!condition) {
            throw new IOException(message);
        }
    }

    /**
     * Returns the location with any REST credentials added to the URL, because restic before 0.16.1 takes the
     * credentials of a REST server only from its URL.
     */
    static String location(ResticAccess access) {
        var location = access.getLocation();
        var variables = Pairs.fromMessages(access.getEnvironmentList());
        if (!location.startsWith("rest:")
                || URL_USER_INFO.matcher(location).find()
                || !variables.containsKey("RESTIC_REST_USERNAME")) {
            return location;
        }
        return location.replaceFirst(
                "://",
                Stream.of("RESTIC_REST_USERNAME", "RESTIC_REST_PASSWORD")
                        .map(name -> URLEncoder.encode(variables.getOrDefault(name, ""), StandardCharsets.UTF_8)
                                .replace("+", "%20"))
                        .collect(Collectors.joining(":", "://", "@")));
    }

    static String withoutCredentials(String location) {
        return URL_USER_INFO.matcher(location).replaceFirst("$1");
    }

    static String redact(ResticAccess access, String message) {
        var secrets = new ArrayList<>(List.of(access.getPassword()));
        secrets.addAll(passwordsIn(access.getLocation()));
        for (var variable : access.getEnvironmentList()) {
            secrets.addAll(passwordsIn(variable.getValue()));
            if (SECRET_VARIABLE.matcher(variable.getName()).find()) {
                secrets.add(variable.getValue());
            }
        }
        secrets.removeIf(String::isEmpty);
        secrets.sort(Comparator.comparingInt(String::length).reversed());
        var text = message;
        for (var secret : secrets) {
            text = text.replace(secret, "***");
        }
        return text.replaceAll("(https?://)\\S*@", "$1").replaceAll("sig=[^&\\s]+", "sig=***");
    }

    /**
     * Returns the URL's password and its prefix before the first reserved character, because restic's error for a
     * malformed URL quotes that prefix.
     */
    private static List<String> passwordsIn(String url) {
        var user = URL_USER_INFO.matcher(url);
        var password = user.find() ? user.group(2).substring(user.group(2).indexOf(':') + 1) : "";
        return List.of(password, password.split("[/?#]", 2)[0]);
    }
}
