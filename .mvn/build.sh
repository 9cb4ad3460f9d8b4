# shellcheck shell=sh
# What the scripts that build have in common. They set $program, their name, and $root, the project's folder.

# The oldest Java that Seatkeeper runs on.
needed=25

say() { printf '%s: %s\n' "${program:?}" "$*" >&2; }

die() {
  say "$*"
  exit 2
}

# The feature version of the JDK in a folder; nothing when there is no JDK in it.
version_of() {
  [ -x "$1/bin/java" ] && [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
  sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release"
}

# Sets $jdk and $jdk_version: the first JDK of the needed version, else the first newer one.
find_jdk() {
  on_path=$(command -v javac || command -v java || true)
  on_path=$(readlink -f "$on_path" 2>/dev/null || printf '%s' "$on_path")
  jdk='' jdk_version=''
  for home in "${JAVA_HOME:-}" "${on_path%/bin/*}" /usr/lib/jvm/* /usr/java/* /opt/* /opt/java/* /opt/jdk/* \
    "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/* "${HOME:-}"/.local/share/mise/installs/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    [ -n "$home" ] || continue
    version=$(version_of "$home")
    [ -n "$version" ] && [ "$version" -ge "$needed" ] || continue
    if [ -z "$jdk" ] || [ "$version" -eq "$needed" ]; then
      jdk=$home jdk_version=$version
    fi
    [ "$jdk_version" -ne "$needed" ] || return 0
  done
  [ -n "$jdk" ] || die "needs a JDK $needed or newer: none in JAVA_HOME, on the PATH, or in the usual folders" \
    "(/usr/lib/jvm, /opt, ~/.sdkman, ~/.jdks). Install one, or set JAVA_HOME to it."
}

# Names each module as Maven reaches it, and each fiftieth download.
show_progress() {
  downloads=0
  while IFS= read -r line; do
    case $line in
      '[INFO] Building Seatkeeper '[a-z]*)
        line=${line#'[INFO] Building Seatkeeper '}
        say "  ${line%% *}"
        ;;
      *Downloaded\ from*)
        downloads=$((downloads + 1))
        [ $((downloads % 50)) -ne 0 ] || say "  $downloads files downloaded"
        ;;
    esac
  done
}

# Runs Maven on the JDK that was found, so that it compiles without forking. The first argument is the log file, the
# second the reason; when it fails, this shows the end of the file and exits.
run_maven() {
  maven_log=$1 reason=$2
  shift 2
  command -v mvn >/dev/null || die "needs Maven 3.10 or newer to build ($reason): no mvn on the PATH. Get it from maven.apache.org."
  rm -f "$maven_log.failed"
  {
    (cd "${root:?}" && JAVA_HOME="$jdk" JAVA25_HOME="$jdk" mvn -B "-Dseatkeeper.jdk=[$jdk_version,$((jdk_version + 1)))" "$@" 2>&1) ||
      : >"$maven_log.failed"
  } | tee "$maven_log" | show_progress
  if [ -f "$maven_log.failed" ]; then
    # The compiler names a source long before the end.
    grep -E '^\[(WARNING|ERROR)\] /' "$maven_log" | sort -u | head -n 20 >&2 || true
    tail -n 20 "$maven_log" >&2
    die "the build failed; all it said is in $maven_log"
  fi
}
