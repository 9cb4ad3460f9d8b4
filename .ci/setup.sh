# shellcheck shell=bash
# Prepares the machine for .ci/run and .ci/rotate.

program=$0
# shellcheck source=.mvn/build.sh
. .mvn/build.sh

require_node() {
  local version
  version=$(node --print 'parseInt(process.versions.node)' 2>/dev/null || echo 0)
  ((version >= 26)) || die "needs Node.js 26 or newer on the PATH"
}

# Installs the programs that integration tests use. From then on a test whose program is missing fails instead of being skipped.
install_programs() {
  packages=(chromium-headless-shell chromium fonts-dejavu-core util-linux iproute2 nftables faketime haproxy nginx systemd
    bubblewrap curl git prometheus prometheus-alertmanager podman runc postgresql redis-server pebble shellcheck)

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

# Becomes one of the programs in .ci/lib, with everything that it needs.
start() {
  require_node
  install_programs

  # On this JDK, Maven compiles without forking.
  find_jdk
  export JAVA_HOME=$jdk

  # Spares integration tests the wait for fsync, if /dev/shm has 4 GiB free and may hold programs.
  if [[ -w /dev/shm && $(findmnt -no OPTIONS -T /dev/shm) != *noexec* ]] &&
    (($(df --output=avail -B1G /dev/shm | tail -n 1) >= 4)); then
    export CI_TEMP=/dev/shm
  fi

  CI_SETUP_SECONDS=$SECONDS exec node "$@"
}
