# shellcheck shell=sh disable=SC2154,SC3013,SC3067 # The launcher sets the variables. Every supported shell has -nt, -ot and -O.
# The AOT cache of a portable CLI, which depends on the machine's Java. Sourced by launch.sh and install, with stackctl_home and
# stackctl_java_home set. Finding a valid cache starts no process.
#
# Each installation has a directory in ~/.cache/stackctl. A cache's name has the checksum of the jars and the version of Java, and its
# modification time is that of Java's lib/modules. One rename therefore publishes a cache together with everything that identifies it.

# Sets stackctl_user_cache. Fails if the user has no directory for caches, as under a sudo that keeps another user's HOME.
stackctl_name_user_cache() {
  case ${XDG_CACHE_HOME-} in
    /*) stackctl_caches=$XDG_CACHE_HOME ;;
    *) [ -O "${HOME-}" ] || return 1; stackctl_caches=$HOME/.cache ;;
  esac
  [ ! -e "$stackctl_caches" ] || [ -O "$stackctl_caches" ] || return 1
  stackctl_caches=$stackctl_caches/stackctl
  case $stackctl_home/ in [!/]* | */./* | */../*) stackctl_home=$(CDPATH='' cd -P -- "$stackctl_home" && pwd -P) ;; esac

  read -r stackctl_checksum < "$stackctl_home/jars/checksum" || return 1
  stackctl_java_version=
  while IFS='="' read -r stackctl_key stackctl_value stackctl_quoted; do
    [ "$stackctl_key" != JAVA_RUNTIME_VERSION ] || { stackctl_java_version=$stackctl_value${stackctl_quoted%%[\"/]*}; break; }
  done < "$stackctl_java_home/release"
  stackctl_user_cache=$stackctl_caches$stackctl_home/$stackctl_checksum-$stackctl_java_version.aot
}

stackctl_user_cache_is_valid() {
  [ -O "$stackctl_user_cache" ] &&
    [ ! "$stackctl_user_cache" -nt "$stackctl_java_home/lib/modules" ] && [ ! "$stackctl_user_cache" -ot "$stackctl_java_home/lib/modules" ]
}

# Makes the cache. Nothing of the user's environment reaches the training, so it knows no cluster, context or credential.
stackctl_train() {
  (
    umask 077
    mkdir -p "${stackctl_user_cache%/*}" && cd / &&
      exec env -i PATH="$PATH" LC_ALL=C.UTF-8 "$stackctl_java_home/bin/java" -XX:+IgnoreUnrecognizedVMOptions \
        -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -cp "$stackctl_home/jars/stackctl-launcher.jar" \
        io.stackctl.cli.client.training.CacheTrainer "$stackctl_home" "$stackctl_caches" "$stackctl_user_cache"
  )
}

# Succeeds for only one of several commands, and only once an hour, so that a training that always fails costs little.
stackctl_claim_training() {
  stackctl_claim=${stackctl_user_cache%.aot}.claim
  (
    umask 077
    mkdir -p "${stackctl_claim%/*}"
    find "$stackctl_claim" -mmin +60 -exec rm -f {} +
    set -C
    : > "$stackctl_claim"
  )
}

# The job is no child of the command, outlives its terminal, and holds none of its files, so no pipe or lock waits for it.
stackctl_train_in_background() {
  (
    exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
    trap '' HUP
    export stackctl_home stackctl_java_home stackctl_caches stackctl_user_cache
    # shellcheck disable=SC2016 # The other shell expands it.
    nice -n 19 /bin/sh -c '. "$stackctl_home/bin/lib/user-cache.sh" && stackctl_claim_training && stackctl_train' &
  )
}

# Points stackctl_cache to the user's cache if it is valid. Otherwise this command runs without one, and later commands get a new one.
stackctl_use_user_cache() {
  # Java refuses to read a cache while it records one.
  case ${STACKCTL_JAVA_OPTIONS-} in *-XX:AOTConfiguration=* | *-XX:AOTCacheOutput=*) return ;; esac
  stackctl_name_user_cache || return 0
  # The home may have become absolute.
  stackctl_jar=$stackctl_home/jars/${stackctl_jar##*/}
  if stackctl_user_cache_is_valid; then
    # shellcheck disable=SC2034 # For the launcher.
    stackctl_cache=$stackctl_user_cache
  elif [ -z "${CI-}${TF_BUILD-}${BUILD_NUMBER-}" ]; then
    # A CI runner is usually discarded before a cache would pay off.
    stackctl_train_in_background
  fi
}
