# What the launchers of tool and daemon share. Sourced after stackctl_program, stackctl_jar and stackctl_options are set.
#
# An installed tree, made by ./package, has its own Java in runtime/ and all jars in jars/. In a clone the jars are where Maven puts them, and a
# Java of the machine runs them. The portable client archive has jars/ but no runtime, and makes its AOT cache where it runs (user-cache.sh).
#
# The process becomes java by exec: same process id, so signals and exit codes are java's own.
#
# The user's environment reaches java unchanged. A shell changes it on the way: it sets PWD, OLDPWD, SHLVL and _, resets IFS and its like,
# and drops names that are no identifiers (`a.b=1`), while compose files may use any of them. So these are taken byte by byte from what the
# kernel kept of the launcher's own start, and are put back by env(1) in the same exec; those that were not set are removed. Commands that read
# no file do without, for it takes as long as many of them run.
#
# One variable is ours: LC_ALL=C.UTF-8, because Java decodes arguments, file names and variables by the locale and would lose every character
# beyond ASCII where none is set or the one set is not installed. The user's own LC_ALL is handed over in STACKCTL_USER_LC_ALL:
# "=VALUE" when it was set, empty when it was not. No STACKCTL_USER_LC_ALL at all: java was not started by a launcher, LC_ALL is the user's.

# Variables of the user that a shell may have changed, quoted for eval. A sed without -z (busybox) fails: then the shell's values are used.
stackctl_changed_by_shells() {
  LC_ALL=C exec /bin/sed -z -n -E '
    /^(PWD|OLDPWD|SHLVL|_|IFS|PPID|LINENO|OPTIND|OPTARG|PS1|PS2|PS4)=/b quote
    /^[A-Za-z_][A-Za-z_0-9]*=/d
    /=/!d
    : quote
    s/'\''/'\''\\'\'''\''/g
    s/^/'\''/
    s/$/'\'' /
    p' "/proc/$$/environ"
}

# stackctl_fits FILE: whether there is this file that packaging/train made, and it is of the jars that are there. Java compares a cache with
# the launcher's jar alone, not with the jars that its manifest names: it would run the old classes of a jar that was built anew.
stackctl_fits() {
  [ -r "$1" ] || return 1
  [ "${stackctl_jar%/*}" != "$stackctl_home/jars" ] || return 0
  for stackctl_newer in "${stackctl_jar%/*}"/*.jar "${stackctl_jar%/*}"/lib/*.jar; do
    [ "$stackctl_newer" -nt "$1" ] && return 1
  done
  return 0
}

stackctl_fail() {
  echo "$stackctl_program: $1" >&2
  exit 1
}

# stackctl_launch ARGUMENTS...: becomes java.
stackctl_launch() {
  stackctl_locale=${LC_ALL+"=$LC_ALL"}
  case ${1-} in
    ls | list | ps | services | __complete) stackctl_reads_files= ;;
    *) stackctl_reads_files=yes ;;
  esac
  if [ -n "$stackctl_reads_files" ]; then
    stackctl_environment=/usr/bin/env
    # Some shells complain about the zero bytes between variables.
    { stackctl_restored=$(stackctl_changed_by_shells); } 2>/dev/null &&
      stackctl_environment="/usr/bin/env -u PWD -u OLDPWD -u SHLVL -u _ -- $stackctl_restored"
  else
    stackctl_environment=
    # A place for each thread's memory takes longer to make than such a command uses it.
    export MALLOC_ARENA_MAX=1
  fi
  if [ -r "$stackctl_home/runtime/release" ]; then
    stackctl_jar=$stackctl_home/jars/$stackctl_program-launcher.jar
    stackctl_java_home=$stackctl_home/runtime
  else
    [ ! -d "$stackctl_home/jars" ] || stackctl_jar=$stackctl_home/jars/$stackctl_program-launcher.jar
    [ -r "$stackctl_jar" ] ||
      stackctl_fail "is not built yet ($stackctl_jar is missing): run ./quickstart, or mvn -DskipTests package, in $stackctl_home"
    . "$stackctl_home/bin/lib/java-home.sh"
    find_java_home java || { java_is_missing "$stackctl_program"; exit 1; }
  fi
  case $stackctl_java_home in *=*) stackctl_fail "cannot use $stackctl_java_home: the JVM's path must not contain '='" ;; esac
  case $stackctl_jar in *:*) stackctl_fail "cannot run from $stackctl_home: the path must not contain ':'" ;; esac

  # The launchers' tuning and diagnostic options may be removed from any later Java, which must still start.
  stackctl_options="-XX:+IgnoreUnrecognizedVMOptions $stackctl_options"

  # The AOT cache from packaging/train: that of the node's role if there is one, otherwise that of the program.
  stackctl_cache=${stackctl_jar%-launcher.jar}-${stackctl_role-}.aot
  stackctl_fits "$stackctl_cache" || stackctl_cache=${stackctl_jar%-launcher.jar}.aot
  if [ -r "$stackctl_home/jars/checksum" ]; then
    . "$stackctl_home/bin/lib/user-cache.sh"
    stackctl_use_user_cache
  fi
  stackctl_fits "$stackctl_cache" && stackctl_options="\"-XX:AOTCache=\$stackctl_cache\" $stackctl_options"
  # What commands take, written down, so that most command lines are read without the parser.
  stackctl_forms=${stackctl_jar%-launcher.jar}.forms
  stackctl_fits "$stackctl_forms" && stackctl_options="\"-Dstackctl.forms=\$stackctl_forms\" $stackctl_options"

  # A cache names the place of its jars. Java looks there for each class, and again for the next where nothing is, because the tree was moved.
  # By this name the jars of an installed tree are always in the same place.
  if [ "$stackctl_java_home" = "$stackctl_home/runtime" ] && [ -d /proc/self/fd ]; then
    exec 9<"$stackctl_home/jars"
    stackctl_jar=/proc/self/fd/9/${stackctl_jar##*/}
  fi

  set -f
  export "STACKCTL_USER_LC_ALL=$stackctl_locale"
  # Java knows that locale everywhere; bash would complain where it is not installed.
  { export LC_ALL=C.UTF-8; } 2>/dev/null
  eval "exec $stackctl_environment" '"$stackctl_java_home/bin/java"' "$stackctl_options" \
    '"-Dstackctl.home=$stackctl_home" -jar "$stackctl_jar" "$@"'
}
