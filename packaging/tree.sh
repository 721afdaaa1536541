# Makes the tree that is installed: bin/, jars/, runtime/ (a small Java), help/ and share/. Sourced by package and install, in the clone's root, after
# java-home.sh and with JAVA_HOME set.

# What the program and its libraries take of Java: `jdeps --print-module-deps` over all jars, less java.desktop, of which Jackson knows two
# annotations and does without. The flight recorder is for whoever looks into a daemon. Without jdk.net each socket begins with a search for it in
# all jars.
runtime_modules=java.base,java.logging,java.management,java.naming,java.security.jgss,java.sql,jdk.httpserver,jdk.jfr,jdk.management,jdk.net,jdk.unsupported

# Seconds; the date of everything in the tree. Java compares the date of a jar with that in the cache of its classes, and archives have no
# fractions of seconds.
commit_time() {
  git log -1 --format=%ct
}

# The version of the build. One between releases is followed by its commit's time and name, so that a later one counts as newer.
package_version() {
  tree_version=$(sed -n 's/.*<revision>\(.*\)<\/revision>.*/\1/p' pom.xml)
  tree_build=$(date -u -d "@$(commit_time)" +%Y%m%d%H%M%S).$(git rev-parse HEAD | cut -c 1-12)
  if [ -n "$(git tag --points-at HEAD --list "v$tree_version")" ]; then
    echo "$tree_version"
  elif [ -n "$(git tag --merged HEAD --list "v$tree_version")" ]; then
    echo "$tree_version+$tree_build"
  else
    echo "$tree_version~$tree_build"
  fi
}

package_architecture() {
  case $(uname -m) in
    x86_64) echo amd64 ;;
    aarch64) echo arm64 ;;
    *) echo "packages can be made for x86_64 and aarch64, not for $(uname -m)" >&2; return 1 ;;
  esac
}

# enter_commit FOLDER: goes on in a new clone there, so that neither edits, nor jars of earlier builds, nor the caller's settings get into the tree.
enter_commit() {
  [ -e .git ] || { echo "this command builds from a commit, and $PWD is not a git clone: clone the repository, or use ./quickstart" >&2; return 1; }
  has_program git || install_packages "the build" git
  has_program objcopy || install_packages "jlink" binutils
  [ -z "$(git status --porcelain)" ] || echo "warning: uncommitted changes are not included" >&2
  umask 022
  export TZ=UTC LC_ALL=C.UTF-8
  git clone -q -c advice.detachedHead=false -c core.autocrlf=false . "$1"
  cd "$1"
  . packaging/tree.sh
}

build_jars() {
  echo "==> building"
  mvn -B -q -Pquick -T 1C -Dstyle.color=never -Dmaven.test.skip=true \
    -pl stackctl,cluster-node -am package
}

# completion SCRIPT FILE: where a shell looks for it.
completion() {
  mkdir -p "${2%/*}"
  cp "stackctl/src/main/resources/io/stackctl/cli/completion/$1" "$2"
}

# missing_caches TREE: the names of what the launchers look for and the training has not made.
missing_caches() {
  for cache in stackctl.forms stackctl.aot stackd.aot stackd-worker.aot; do
    [ -s "$1/jars/$cache" ] || printf ' %s' "$cache"
  done
}

tell_missing_caches() {
  caches=$(missing_caches "$1")
  [ -n "$caches" ] || return 0
  echo "these AOT caches are missing, so their programs start more slowly:$caches" >&2
  [ "$(id -u)" = 0 ] || echo "run as root to create the caches for the daemon" >&2
}

# make_runtime MODULES TREE
make_runtime() {
  "$JAVA_HOME/bin/jlink" --add-modules "$1" --strip-debug --no-header-files --no-man-pages --output "$2/runtime"
  # Each command that opens a socket reads this file, nearly all of which is comments. Java looks in all jars for providers that it names and this
  # runtime lacks, and on the way makes those of BouncyCastle, which takes a daemon 0.15 s.
  awk '
    /^#/ || /^$/ { next }
    /^security\.provider\.[0-9]+=/ {
      sub(/^[^=]*=/, "")
      if (!/^(XMLDSig|SunPCSC|JdkSASL|SunPKCS11)$/) print "security.provider." ++providers "=" $0
      next
    }
    { print }' "$2/runtime/conf/security/java.security" > "$2/java.security"
  mv "$2/java.security" "$2/runtime/conf/security/java.security"
}

# make_tree FOLDER
make_tree() {
  tree=$1
  mkdir -p "$tree/bin/lib" "$tree/jars/lib" "$tree/share"
  cp bin/stackctl bin/stackd "$tree/bin/"
  cp bin/lib/launch.sh "$tree/bin/lib/"
  cp stackctl/target/stackctl.jar stackctl/target/stackctl-launcher.jar cluster-node/target/stackd.jar cluster-node/target/stackd-launcher.jar \
    "$tree/jars/"
  # Most libraries are in both.
  cp stackctl/target/lib/*.jar "$tree/jars/lib/"
  cp cluster-node/target/lib/*.jar "$tree/jars/lib/"
  "$JAVA_HOME/bin/java" packaging/UnsignedJars.java "$tree/jars/lib"
  "$JAVA_HOME/bin/java" packaging/NativeLibraries.java "$(uname -m)" "$tree/jars/lib" "$tree/jars/native"
  "$JAVA_HOME/bin/java" packaging/PlatformJars.java "$(uname -m)" "$tree/jars/lib"

  echo "==> creating a minimal Java runtime from the $(du -sh "$JAVA_HOME" | cut -f 1) JDK"
  make_runtime "$runtime_modules" "$tree"

  "$tree/runtime/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$tree/jars/stackctl-launcher.jar" io.stackctl.cli.Manual \
    "$tree/help" "$tree/share/man/man1"
  mkdir "$tree/share/man/man8"
  daemon_help=$("$tree/bin/stackd" --help)
  printf '%s\n' "$daemon_help" | awk -f packaging/daemon-page.awk > "$tree/share/man/man8/stackd.8"
  gzip -9n "$tree"/share/man/man?/*
  completion stackctl.bash "$tree/share/bash-completion/completions/stackctl"
  completion _stackctl "$tree/share/zsh/site-functions/_stackctl"
  completion stackctl.fish "$tree/share/fish/vendor_completions.d/stackctl.fish"

  cp -r packaging/systemd/stackd* packaging/systemd/*.d "$tree/share/"
  git archive HEAD README.md ARCHITECTURE.md CONTRIBUTING.md ci docs samples ':!docs/benchmarks/' | tar -x -C "$tree/share"
  packaging/licences "$tree"

  # The daemon's unit and the launchers are the only files with a mode of their own.
  chmod -R u=rwX,go=rX "$tree"
  find "$tree" -exec touch -h -d "@$(commit_time)" {} +
  echo "==> training the AOT caches"
  packaging/train --tree "$tree" || echo "AOT cache training failed" >&2
  tell_missing_caches "$tree"
  find "$tree" -exec touch -h -d "@$(commit_time)" {} +
}
