package io.stackctl.cli.listing;

import io.stackctl.cli.client.connection.ClientCertificate;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.output.Layout;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Rows of {@code stackctl context ls}. */
public final class ContextRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.Name}}{{if .Current}} *{{end}}\t{{.Description}}\t{{.Endpoint}}\t{{.Certificate}}",
            "{{.Name}}",
            "name: {{.Name}}\nendpoint: {{.Endpoint}}",
            "Name",
            "NAME",
            "Description",
            "DESCRIPTION",
            "Endpoint",
            "ENDPOINT",
            "DockerEndpoint",
            "DOCKER ENDPOINT",
            "Certificate",
            "CERTIFICATE",
            "Current",
            "");

    private ContextRows() {}

    /**
     * A context as it is displayed.
     *
     * @param current whether commands currently use this context
     * @param certificate the client certificate for its endpoint; the key is never shown
     */
    public record ContextView(
            String name,
            String description,
            String endpoint,
            boolean current,
            Optional<ClientCertificate> certificate) {}

    public static Value.Struct of(ContextView view, Instant now) {
        var certificate = view.certificate();
        return new RowBuilder()
                .put("Name", view.name())
                .put("Description", view.description())
                .put("Endpoint", view.endpoint())
                .put("DockerEndpoint", view.endpoint())
                .put("Current", Value.of(view.current()))
                .put(
                        "Certificate",
                        certificate
                                .map(clientCertificate -> validity(clientCertificate.expires(), now))
                                .orElse(""))
                .put("CertificateID", certificate.map(ClientCertificate::id).orElse(""))
                .put(
                        "CertificateExpires",
                        certificate
                                .map(clientCertificate ->
                                        clientCertificate.expires().toString())
                                .orElse(""))
                .put("ClusterID", certificate.map(ClientCertificate::cluster).orElse(""))
                .row();
    }

    /** Returns the row for {@code inspect}, which also has the endpoint under Docker's field name. */
    public static Value.Struct details(ContextView view, Instant now) {
        var fields = new LinkedHashMap<>(of(view, now).fields());
        var host = new Fields().text("Host", view.endpoint());
        fields.put("Endpoints", new Fields().object("docker", host).value());
        return new Value.Struct(fields);
    }

    /** Formats a validity period, such as {@code for 4 weeks} or {@code expired 2 days ago}. */
    static String validity(Instant expiry, Instant now) {
        return now.isBefore(expiry)
                ? "for " + Durations.human(Duration.between(now, expiry))
                : "expired " + Cells.lowercaseAgo(expiry, now);
    }
}
