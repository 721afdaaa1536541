# For scripts that take packages of another Debian than this machine's, and install none. They have a function `fail`.

# open_suite SUITE FOLDER: makes an apt of its own there, which knows this one suite and thinks that nothing is installed. Mirror and proxies are
# the machine's.
open_suite() {
  command -v apt-get >/dev/null 2>&1 || fail "needs a host with apt"
  keys=/usr/share/keyrings/debian-archive-keyring.gpg
  [ -f "$keys" ] || fail "needs the Debian archive keyring: apt-get install debian-archive-keyring"
  own_apt=$2
  mkdir -p "$own_apt/lists/partial" "$own_apt/cache/archives/partial"
  mirror=$(apt-get indextargets --format '$(SITE)' 'Created-By: Packages' 'Origin: Debian' 2>/dev/null | grep -v security | head -n 1)
  : > "$own_apt/status"
  echo "deb [signed-by=$keys] ${mirror:-http://deb.debian.org/debian} $1 main" > "$own_apt/sources.list"
  cat > "$own_apt/apt.conf" <<END
Dir::Etc::SourceList "$own_apt/sources.list";
Dir::Etc::SourceParts "/dev/null";
Dir::Etc::Preferences "/dev/null";
Dir::Etc::PreferencesParts "/dev/null";
Dir::State::Lists "$own_apt/lists";
Dir::State::status "$own_apt/status";
Dir::Cache "$own_apt/cache";
Acquire::Languages "none";
APT::Sandbox::User "root";
Debug::NoLocking "1";
END
  suite_apt -q update && ! grep -q '^[EW]: ' "$own_apt/log" ||
    fail "apt cannot fetch the package lists of Debian $1 from ${mirror:-its mirror}:
$(grep '^[EW]: ' "$own_apt/log")"
}

# apt-get of that suite. What it says is in $own_apt/log.
suite_apt() { APT_CONFIG="$own_apt/apt.conf" apt-get "$@" > "$own_apt/log" 2>&1; }

suite_cache() { APT_CONFIG="$own_apt/apt.conf" apt-cache "$@"; }
