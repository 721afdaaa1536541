# shellcheck shell=sh
# Builds the trees that contain only the CLI. Sourced by package and install after tree.sh, in the source's root, with JAVA_HOME set.

# The modules of tree.sh, without those that only the daemon uses. Jackson needs java.xml, which java.sql brings.
client_modules=java.base,java.logging,java.management,java.naming,java.sql,jdk.httpserver,jdk.net,jdk.unsupported

# completion SCRIPT FILE: where a shell looks for it.
completion() {
  mkdir -p "${2%/*}"
  cp "stackctl/src/main/resources/io/stackctl/cli/completion/$1" "$2"
}

# write_manual TREE: the help texts, manual pages and completion scripts of the CLI.
write_manual() {
  "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$1/jars/stackctl-launcher.jar" io.stackctl.cli.Manual \
    "$1/help" "$1/share/man/man1"
  gzip -9n "$1"/share/man/man1/*
  completion stackctl.bash "$1/share/bash-completion/completions/stackctl"
  completion _stackctl "$1/share/zsh/site-functions/_stackctl"
  completion stackctl.fish "$1/share/fish/vendor_completions.d/stackctl.fish"
}

# copy_client CLIENT: copies the CLI's files from Maven's build.
copy_client() {
  mkdir -p "$1/bin/lib" "$1/jars/lib"
  cp bin/stackctl "$1/bin/"
  cp bin/lib/launch.sh bin/lib/java-home.sh "$1/bin/lib/"
  cp stackctl/target/stackctl.jar stackctl/target/stackctl-launcher.jar "$1/jars/"
  cp stackctl/target/lib/*.jar "$1/jars/lib/"
  # gRPC needs these 2 MB only for google.rpc.Status, which the protocol does not use.
  rm "$1"/jars/lib/proto-google-common-protos-*.jar
  "$JAVA_HOME/bin/java" packaging/StoredJars.java "$1/jars/stackctl.jar" "$1"/jars/lib/*.jar
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$1/jars/stackctl-launcher.jar" io.stackctl.cli.CommandIndexWriter "$1/jars/stackctl.forms"
  write_manual "$1"
}

# describe_client CLIENT: adds the SBOM and the licenses.
describe_client() {
  cp stackctl/target/sbom.json "$1/share/sbom-stackctl.json"
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$1/jars/lib/*" packaging/Sbom.java "$1"
}

# make_portable_client CLIENT: for any system with Java 25, so without a runtime or native libraries. It makes its AOT cache where it runs.
make_portable_client() {
  copy_client "$1"
  rm "$1"/jars/lib/*-linux-*.jar
  cp bin/lib/user-cache.sh "$1/bin/lib/"
  # Names the AOT cache, because Java itself checks only the size and the date of the launcher's jar.
  cat "$1"/jars/*.jar "$1"/jars/lib/*.jar | cksum | awk '{ print $1 "-" $2 }' > "$1/jars/checksum"
}

# make_linux_client TREE CLIENT: with its own runtime and AOT cache.
make_linux_client() {
  copy_client "$2"
  "$JAVA_HOME/bin/java" packaging/PlatformJars.java "$(uname -m)" "$2/jars/lib"
  make_runtime "$client_modules" "$2"
  describe_client "$2"
  seal "$2"
  packaging/train --client "$2" "$1" || echo "AOT cache training failed for the client" >&2
  seal "$2"
}
