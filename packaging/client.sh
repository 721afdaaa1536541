# shellcheck shell=sh
# Builds the trees that contain only the CLI. Sourced by package after tree.sh, in the clone's root, with JAVA_HOME set.

# The modules of tree.sh, without those that only the daemon uses. Jackson needs java.xml, which java.sql brings.
client_modules=java.base,java.logging,java.management,java.naming,java.sql,jdk.httpserver,jdk.net,jdk.unsupported

# copy_client TREE CLIENT: copies the CLI's files from a tree that make_tree has built.
copy_client() {
  mkdir -p "$2/bin/lib" "$2/jars/lib" "$2/share/man"
  cp "$1/bin/stackctl" "$2/bin/"
  cp bin/lib/launch.sh bin/lib/java-home.sh "$2/bin/lib/"
  cp "$1/jars/stackctl.jar" "$1/jars/stackctl-launcher.jar" "$1/jars/stackctl.forms" "$2/jars/"
  for library in stackctl/target/lib/*.jar; do
    # The tree has no libraries for other processors.
    [ ! -e "$1/jars/lib/${library##*/}" ] || cp "$1/jars/lib/${library##*/}" "$2/jars/lib/"
  done
  # gRPC needs these 2 MB only for google.rpc.Status, which the protocol does not use.
  rm "$2"/jars/lib/proto-google-common-protos-*.jar
  "$JAVA_HOME/bin/java" packaging/StoredJars.java "$2/jars/stackctl.jar" "$2"/jars/lib/*.jar
  cp -R "$1/help" "$2/"
  cp -R "$1/share/man/man1" "$2/share/man/"
  cp -R "$1/share/bash-completion" "$1/share/zsh" "$1/share/fish" "$2/share/"
}

# finish_client CLIENT: adds the SBOM and the licenses. Needs the list of libraries that make_tree has generated.
finish_client() {
  cp stackctl/target/sbom.json "$1/share/sbom-stackctl.json"
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$1/jars/lib/*" packaging/Sbom.java "$1"
  seal_client "$1"
}

seal_client() {
  chmod -R u=rwX,go=rX "$1"
  find "$1" -exec touch -h -d "@$(commit_time)" {} +
}

# make_portable_client TREE CLIENT: for any system with Java 25, so without a runtime, native libraries or an AOT cache.
make_portable_client() {
  copy_client "$1" "$2"
  rm "$2"/jars/lib/*-linux-*.jar
  finish_client "$2"
}

# make_linux_client TREE CLIENT: with its own runtime and AOT cache.
make_linux_client() {
  copy_client "$1" "$2"
  make_runtime "$client_modules" "$2"
  finish_client "$2"
  packaging/train --client "$2" "$1" || echo "AOT cache training failed for the client" >&2
  seal_client "$2"
}
