# shellcheck shell=sh
# Finds the JDK and Maven for ./install, on any system. Sourced after java-home.sh and debian-packages.sh.

is_amazon_linux() {
  grep -Eqs '^ID="?amzn"?$' /etc/os-release
}

# The protobuf plugin of gRPC, which the build runs, is linked to glibc and needs macOS 14. Prints what this system lacks, if anything.
unsupported_system() {
  if [ "$(uname -s)" = Darwin ]; then
    case $(sw_vers -productVersion 2>/dev/null) in 1[0-3].*) echo "macOS 14 or newer" ;; esac
  else
    case $(ldd --version 2>&1) in musl*) echo "glibc, but this system has musl" ;; esac
  fi
}

# explain_unsupported_system: succeeds if it has printed why the build cannot work here.
explain_unsupported_system() {
  tools_lack=$(unsupported_system)
  [ -n "$tools_lack" ] && echo "the build needs $tools_lack; run ./package on another system, and use its portable client archive here"
}

# install_command TOOL...: prints the command that installs these of "jdk" and "maven" on this system, or nothing if it is unknown.
install_command() {
  tools_sudo='sudo '
  [ "$(id -u)" != 0 ] || tools_sudo=
  if [ "$(uname -s)" = Darwin ]; then
    tools_command='brew install' tools_jdk=openjdk
  elif has_program apt-get; then
    tools_command="${tools_sudo}apt-get update && ${tools_sudo}apt-get install" tools_jdk=openjdk-25-jdk-headless
  elif has_program dnf; then
    tools_command="${tools_sudo}dnf install" tools_jdk='java-25-openjdk-devel java-25-openjdk-jmods'
    ! is_amazon_linux || tools_jdk='java-25-amazon-corretto-devel java-25-amazon-corretto-jmods'
  elif has_program zypper; then
    tools_command="${tools_sudo}zypper install" tools_jdk='java-25-openjdk-devel java-25-openjdk-jmods'
  elif has_program pacman; then
    tools_command="${tools_sudo}pacman -S" tools_jdk=jdk-openjdk
  elif has_program brew; then
    tools_command='brew install' tools_jdk=openjdk
  else
    return 0
  fi
  for tool; do
    case $tool in
      jdk) tools_command="$tools_command $tools_jdk" ;;
      maven) tools_command="$tools_command maven" ;;
    esac
  done
  echo "$tools_command"
}

# report_missing TOOL...
report_missing() {
  case $* in
    jdk) echo "install: JDK 25 or newer is required, but was not found." ;;
    maven) echo "install: Maven is required, but was not found." ;;
    *) echo "install: JDK 25 or newer and Maven are required, but were not found." ;;
  esac
  ! explain_unsupported_system || return 0
  remedy=$(install_command "$@")
  [ -z "$remedy" ] || printf 'Run this command, and then ./install again:\n\n  %s\n\n' "$remedy"
  case $remedy in brew*) has_program brew || echo "Homebrew is available from https://brew.sh." ;; esac
  [ "$1" != jdk ] || echo "If your system has no package of JDK 25, get one from https://adoptium.net. Set JAVA_HOME if it is in an unusual directory."
  [ -n "$remedy" ] || has_program mvn || echo "Maven is available from https://maven.apache.org."
}

missing_tools() {
  find_java_home javac || echo jdk
  command -v mvn >/dev/null 2>&1 || echo maven
}

# As root, installs what apt has of the missing tools. Installs nothing if Java would still be missing.
install_tools_with_apt() {
  [ "$(id -u)" = 0 ] && [ "$(uname -s)" = Linux ] && has_program apt-get || return 0
  find_java_home javac || package_exists openjdk-25-jdk-headless || return 0
  ensure_java javac install && install_maven
}

explain_failed_build() {
  explain_unsupported_system || echo "the build failed, so nothing was installed; see the errors above"
}

# Sets JAVA_HOME, or names everything that is missing and fails.
require_build_tools() {
  install_tools_with_apt || true
  # shellcheck disable=SC2046 # A list of words.
  set -- $(missing_tools)
  [ $# = 0 ] || { report_missing "$@" >&2; return 1; }
  ensure_java javac install
}
