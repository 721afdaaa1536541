# shellcheck shell=sh
# Keeps the artifacts runnable on older systems. The runtime is cut from the JDK, and a distribution's JDK needs that distribution's glibc.
# Sourced after java-home.sh.

oldest_glibc=2.28

# needed_glibc DIRECTORY: prints the glibc version that its libraries need, and at least the oldest supported one.
needed_glibc() {
  { echo "$oldest_glibc"; find "$1/" -type f -name '*.so' -exec objdump -p {} + | sed -n 's/.* GLIBC_\([0-9.]*\)$/\1/p'; } | sort -V | tail -n 1
}

# Points JAVA_HOME to an installed JDK that runs on the oldest supported glibc. Fails if there is none.
use_portable_jdk() {
  for jdk in "$JAVA_HOME" /usr/lib/jvm/* /opt/* /opt/java/*; do
    if [ -x "$jdk/bin/jlink" ] && java_is_new_enough "$jdk" && [ "$(needed_glibc "$jdk/lib")" = "$oldest_glibc" ]; then
      export JAVA_HOME="$jdk"
      return 0
    fi
  done
  return 1
}
