# Installs packages of the distribution. Sourced by quickstart, verify and the image scripts.

# install_packages WHY PACKAGE...: says what it does; a plain sentence and failure where it cannot.
# Services that come with a package are not started: RUNLEVEL=1 keeps sysv scripts back where no systemd runs.
install_packages() {
  packages_reason=$1
  shift
  if ! command -v apt-get >/dev/null 2>&1; then
    echo "apt-get is not available; install these packages for $packages_reason manually: $*" >&2
    return 1
  fi
  if [ "$(id -u)" != 0 ]; then
    echo "packages for $packages_reason are missing; install them as root: apt-get install $*" >&2
    return 1
  fi
  echo "installing packages for $packages_reason: $*"
  if apt_install "$@" || { [ -z "$apt_lock" ] && apt_get update -qq && apt_install "$@"; }; then
    return 0
  fi
  printf '%s\n' "$apt_output" | tail -n 20 >&2
  echo "apt-get could not install $* (needed by $packages_reason); see the error above" >&2
  return 1
}

apt_install() {
  apt_get install -y -q --no-install-recommends "$@"
}

# apt_get ARGUMENT...: runs apt-get with its output in $apt_output, and waits up to 15 minutes for its locks, which unattended upgrades often
# hold on a new server. DPkg::Lock::Timeout would not cover the locks of the package lists and the downloads. Sets $apt_lock if it gives up.
apt_get() {
  apt_attempts=0
  until apt_output=$(LC_ALL=C.UTF-8 LANGUAGE= RUNLEVEL=1 DEBIAN_FRONTEND=noninteractive apt-get "$@" 2>&1); do
    apt_lock=$(printf '%s\n' "$apt_output" | grep -m 1 -o 'Could not get lock.*') && [ "$apt_attempts" -lt 450 ] || return 1
    [ "$apt_attempts" != 0 ] || echo "waiting up to 15 minutes for another package manager to finish: $apt_lock" >&2
    apt_attempts=$((apt_attempts + 1))
    sleep 2
  done
}

# package_exists PACKAGE: in the distribution. The lists of packages may be missing or older than the package, so root updates them once.
package_exists() {
  has_candidate "$1" && return 0
  [ -z "${apt_updated-}" ] && [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1 || return 1
  apt_updated=yes
  # One broken source fails the update, although the other lists are new.
  apt_get update -qq || true
  has_candidate "$1"
}

# apt also knows names that other packages only mention.
has_candidate() {
  LC_ALL=C apt-cache policy "$1" 2>/dev/null | grep 'Candidate: [0-9]' >/dev/null
}

# has_program NAME: on the PATH or where programs for root are, which a PATH may lack.
has_program() {
  command -v "$1" >/dev/null 2>&1 || [ -x "/usr/sbin/$1" ] || [ -x "/sbin/$1" ]
}

# ensure_java TOOL PROGRAM: finds or installs a Java, "java" to run what is built and "javac" to build, and sets JAVA_HOME to it. PROGRAM
# needs it. Source java-home.sh too.
ensure_java() {
  find_java_home "$1" || {
    if package_exists openjdk-25-jdk-headless; then install_packages "$2" openjdk-25-jdk-headless; fi
    find_java_home "$1" || { java_is_missing "$2"; return 1; }
  }
  export JAVA_HOME="$stackctl_java_home"
}

install_maven() {
  command -v mvn >/dev/null 2>&1 || install_packages "the build" maven
}

# ensure_maven: puts Maven 3.10 or newer on the PATH. Distributions have an older one, which then downloads it into ./target, with the user's
# mirrors and proxies.
ensure_maven() {
  install_maven || return
  case $(mvn -B -v 2>/dev/null) in *'Apache Maven 3.'[0-9].*) ;; *) return 0 ;; esac
  maven_version=3.10.3
  maven_home=$PWD/target/apache-maven-$maven_version
  if [ ! -d "$maven_home" ]; then
    echo "downloading Maven $maven_version for the build" >&2
    rm -rf target/maven-download
    { mkdir -p target/maven-download && (
      cd target/maven-download &&
        mvn -B -q --strict-checksums org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack \
          "-Dartifact=org.apache.maven:apache-maven:$maven_version:tar.gz:bin" -DoutputDirectory=. >&2 &&
        mv "apache-maven-$maven_version" "$maven_home"
    ); } || {
      echo "the build needs Maven 3.10 or newer, and could not download it; get it from https://maven.apache.org, and put it first on your PATH" >&2
      return 1
    }
  fi
  PATH=$maven_home/bin:$PATH
}

# node_obstacle: prints what is missing if Node.js is absent or too old. Debian's package is too old, so no script installs it.
node_obstacle() {
  has_program npm && [ "$(node -p 'parseInt(process.versions.node)')" -ge 26 ] || echo "needs Node.js 26 or newer, with npm"
}

# packages_of_engine: the packages that bring dockerd, the docker command and what dockerd calls. The command is a package of its own in
# newer distributions.
packages_of_engine() {
  if package_exists docker-cli; then
    echo docker.io docker-cli iptables
  else
    echo docker.io iptables
  fi
}

# missing_of_network: the packages that bring what the daemon calls to join the networks of several machines, as far as they are missing.
missing_of_network() {
  has_program ip || echo iproute2
  has_program nft || echo nftables
}

# install_for_engines WHY: what tests and benchmarks with engines of their own call beyond a minimal system; `Commands.path` in them names
# the same packages.
install_for_engines() {
  needed=
  has_program dockerd && has_program iptables || needed=$(packages_of_engine)
  needed="$needed $(missing_of_network)"
  # Images and the emulated machine have no libraries for it.
  has_program busybox && busybox --list 2>/dev/null | grep -qx httpd && ! ldd "$(command -v busybox)" >/dev/null 2>&1 ||
    needed="$needed busybox-static"
  # The engine runs it for `docker top`.
  has_program ps || needed="$needed procps"
  has_program modprobe || needed="$needed kmod"
  has_program conntrack || needed="$needed conntrack"
  has_program docker-registry || needed="$needed docker-registry"
  has_program curl || needed="$needed curl"
  has_program restic || needed="$needed restic"
  has_program rsync || needed="$needed rsync"
  has_program setfattr || needed="$needed attr"
  has_program gcc && [ -e /usr/include/stdio.h ] || needed="$needed gcc libc6-dev"
  [ -z "$(echo $needed)" ] || install_packages "$1" $needed
}
