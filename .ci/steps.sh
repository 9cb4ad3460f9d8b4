# shellcheck shell=bash
# The steps that .ci/run and .ci/long share.

# Installs the programs that integration tests use. From then on a test whose program is missing fails instead of being skipped.
install_programs() {
  packages=(chromium-headless-shell chromium fonts-dejavu-core util-linux iproute2 nftables faketime haproxy nginx systemd
    bubblewrap curl git prometheus prometheus-alertmanager podman runc postgresql redis-server pebble shellcheck)
  command -v npm >/dev/null || packages+=(npm)

  missing=()
  for package in "${packages[@]}"; do
    state=$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null || true)
    [[ $state == installed ]] || missing+=("$package")
  done

  if ((${#missing[@]} > 0)); then
    as_root=()
    ((EUID == 0)) || as_root=(sudo -n)
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "${missing[@]}" >/dev/null
  fi

  install_from_conda kubernetes-helm 4.2.0 helm
  install_from_conda k6 1.2.3 k6
  export SEATKEEPER_REQUIRE_PROGRAMS=true
}

# Puts a program that Debian lacks on the PATH: package, version, executable. It is kept between runs.
install_from_conda() {
  local folder=${XDG_CACHE_HOME:-$HOME/.cache}/seatkeeper/$1-$2

  if [[ ! -x $folder/bin/$3 ]]; then
    command -v micromamba >/dev/null || { echo "install micromamba: the tests need $3" >&2; exit 1; }
    rm -rf "$folder"
    micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge "$1=$2"
  fi
  export PATH="$folder/bin:$PATH"
}

maven_log=target/ci.log

forget_reports() {
  rm -rf ./{*,*/*}/target/{surefire,failsafe}-reports "$maven_log"
  mkdir -p target
}

maven_options=(-B --no-transfer-progress -Dmaven.test.failure.ignore)

# Spares integration tests the wait for fsync, if /dev/shm has 4 GiB free and may hold programs.
use_memory_for_test_data() {
  if [[ -w /dev/shm && $(findmnt -no OPTIONS -T /dev/shm) != *noexec* ]] &&
    (($(df --output=avail -B1G /dev/shm | tail -n 1) >= 4)); then
    maven_options+=(-Dseatkeeper.tests.temp=/dev/shm)
  fi
}

# Maven goes on after a failed test, so that one run shows the failures of all modules. report_tests decides at the end.
# Prints modules, totals, warnings and errors; the whole output is in $maven_log.
maven() {
  mvn "${maven_options[@]}" "$@" 2>&1 | tee -a "$maven_log" |
    awk '!/^\[INFO\]/ || /Building Seatkeeper|Tests run:|SUCCESS|FAILURE|SKIPPED|Total time/ { print; fflush() }'
}

# Prints the slowest test classes and the totals. Fails if a test failed, its JVM crashed or timed out, or no test ran.
report_tests() {
  local reports
  mapfile -t reports < <(find ./*/target ./*/*/target -maxdepth 2 -path '*-reports/TEST-*.xml')
  ((${#reports[@]} > 0)) || { echo "No test ran." >&2; return 1; }

  echo "The slowest test classes, in seconds:"
  sed -n 's/^<testsuite .* name="[^"]*\.\([^".]*\)" time="\([0-9]*\).*/\2 \1/p' "${reports[@]}" | sort -rn | sed -n '1,15s/^/  /p'
  awk '/^  <testcase /             { tests++; counted = 0 }
       /^    <(failure|error)[ >]/ { failed += !counted++ }
       /^    <skipped[ \/>]/       { skipped++ }
       END { printf "%d passed, %d failed, %d skipped\n", tests - failed - skipped, failed, skipped; exit failed > 0 }' \
    "${reports[@]}" && ! grep -q '^\[ERROR\]' "$maven_log" && return

  echo "Failures of all modules. Logs and thread dumps are in each module's target/surefire-reports and target/failsafe-reports." >&2
  grep -E '^\[ERROR\] (  [A-Za-z]|.*(fork|[Tt]imeout))' "$maven_log" | cut -c 1-300 >&2
  return 1
}
