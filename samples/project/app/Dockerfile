# The app is a CGI script that calls psql, served by BusyBox.
FROM postgres:17-alpine
COPY --from=busybox:1.37-musl /bin/busybox /opt/busybox
USER postgres
ENTRYPOINT ["/bin/sh", "-c", "trap 'exit 0' INT TERM; /opt/busybox httpd -f -p 8000 -h /www & wait"]
COPY notes /www/cgi-bin/notes
