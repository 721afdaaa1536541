# Makes the tree that is installed: bin/, jars/, runtime/ (a small Java), help/ and share/. Sourced by package and install, in the source's root, after
# java-home.sh and with JAVA_HOME set.

# What the program and its libraries take of Java: `jdeps --print-module-deps` over all jars, less java.desktop, of which Jackson knows two
# annotations and does without. The flight recorder is for whoever looks into a daemon. Without jdk.net each socket begins with a search for it in
# all jars.
runtime_modules=java.base,java.logging,java.management,java.naming,java.security.jgss,java.sql,jdk.httpserver,jdk.jfr,jdk.management,jdk.net,jdk.unsupported

# is_clone: whether git can read a commit here.
is_clone() {
  [ -e .git ] && git rev-parse --verify HEAD >/dev/null 2>&1
}

# source_files [ACTION...]: runs find on the files of the source, without build output.
source_files() {
  find . \( -name .git -o -path ./dist -o -name target ! -path '*/src/*' \) -prune -o ! -type d "$@"
}

# archive_fact NAME: what `git archive` wrote into packaging/commit. Prints nothing in a copy that it did not make.
archive_fact() {
  sed -n "s/^$1=\([0-9a-z][-0-9a-z.]*\)\$/\1/p" packaging/commit
}

# Seconds; the date of everything in the tree. Java compares the date of a jar with that in the cache of its classes, and archives have no
# fractions of seconds. Where the commit is unknown, the newest file stands in for it.
commit_time() {
  if is_clone; then
    git log -1 --format=%ct
  elif [ -n "$(archive_fact time)" ]; then
    archive_fact time
  elif stat -c %Y . >/dev/null 2>&1; then
    source_files -exec stat -c %Y {} + | sort -n | tail -n 1
  else
    source_files -exec stat -f %m {} + | sort -n | tail -n 1
  fi
}

# utc_time SECONDS FORMAT: with the date of GNU or of BSD.
utc_time() {
  date -u -r "$1" "+$2" 2>/dev/null || date -u -d "@$1" "+$2"
}

# The version of the build. One between releases is followed by its commit's time and name, so that a later one counts as newer.
package_version() {
  tree_version=$(sed -n 's/.*<revision>\(.*\)<\/revision>.*/\1/p' pom.xml)
  if is_clone; then
    tree_commit=$(git rev-parse HEAD)
    tree_release=$(git describe --tags --match "v$tree_version" 2>/dev/null || true)
  else
    tree_commit=$(archive_fact commit)
    tree_release=$(archive_fact release)
  fi
  tree_build=$(utc_time "$(commit_time)" %Y%m%d%H%M%S).$(printf %.12s "${tree_commit:-000000000000}")
  case $tree_release in
    "v$tree_version") echo "$tree_version" ;;
    "v$tree_version"-[0-9]*-g*) echo "$tree_version+$tree_build" ;;
    *) echo "$tree_version~$tree_build" ;;
  esac
}

package_architecture() {
  case $(uname -m) in
    x86_64) echo amd64 ;;
    aarch64) echo arm64 ;;
    *) echo "packages can be made for x86_64 and aarch64, not for $(uname -m)" >&2; return 1 ;;
  esac
}

# enter_source FOLDER: goes on in a copy there, so that neither jars of earlier builds nor the caller's settings get into the tree. Of a clone,
# it copies the last commit. Sets $version and $source_time.
enter_source() {
  umask 022
  export TZ=UTC
  [ "$(uname -s)" != Linux ] || export LC_ALL=C.UTF-8
  version=$(package_version)
  source_time=$(utc_time "$(commit_time)" %Y%m%d%H%M.%S)
  if is_clone; then
    [ -z "$(git status --porcelain)" ] || echo "warning: uncommitted changes are not included" >&2
    git clone -q -c advice.detachedHead=false -c core.autocrlf=false . "$1"
    cd "$1"
  else
    mkdir "$1"
    source_files -print > "$1.files"
    COPYFILE_DISABLE=1 tar -cf "$1.tar" -T "$1.files"
    cd "$1"
    tar -xof "$1.tar"
    [ -z "$(archive_fact commit)" ] || echo "git.commit.id.describe=$(archive_fact commit)" >> packaging/source-archive/stackctl.properties
  fi
  . packaging/tree.sh
}

build_jars() {
  echo "==> building"
  mvn -B -q -Pquick,sbom -T 1C -Dstyle.color=never -Dmaven.test.skip=true \
    -pl stackctl,cluster-node -am package
}

# carry_server_package TREE: adds the package that the CLI installs on servers.
carry_server_package() {
  mkdir -p "$1/server"
  echo "==> building the package for servers"
  "$JAVA_HOME/bin/java" packaging/ServerPackage.java "$version" "$1/server/stackctl_${version}_all.deb"
}

# seal TREE: gives all files the modes and the date of a release. The launchers are the only files with a mode of their own.
seal() {
  chmod -R u=rwX,go=rX "$1"
  find "$1" -exec touch -h -t "$source_time" {} +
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
  # jlink needs objcopy to strip native libraries.
  tree_strip=--strip-java-debug-attributes
  ! command -v objcopy >/dev/null 2>&1 || tree_strip=--strip-debug
  "$JAVA_HOME/bin/jlink" --add-modules "$1" "$tree_strip" --no-header-files --no-man-pages --output "$2/runtime"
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
  echo "==> creating a minimal Java runtime"
  make_runtime "$runtime_modules" "$tree"
  "$JAVA_HOME/bin/java" packaging/ServerTree.java "$tree" "$(uname -m)"
  seal "$tree"
  echo "==> training the AOT caches"
  packaging/train --tree "$tree" || echo "AOT cache training failed" >&2
  tell_missing_caches "$tree"
  seal "$tree"
}
