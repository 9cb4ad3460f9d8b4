# shellcheck shell=bash disable=SC2154 # suite.sh sets the variables
# What all suites use: machines, waiting, and the manual's commands.

machine() { "$scripts/machine.sh" "$@"; }
on() { machine on "$@"; }

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

# await SECONDS COMMAND...: until the command succeeds.
await() {
  local deadline=$((SECONDS + $1))
  until "${@:2}" &>/dev/null; do
    ((SECONDS < deadline)) || fail "still not true after $1 s: ${*:2}"
    sleep 1
  done
}

# prints EXPECTED COMMAND...: whether the command prints exactly that.
prints() { [[ $("${@:2}") == "$1" ]]; }

# says PATTERN COMMAND...: whether the command's output contains the pattern, whatever its exit code.
says() { grep -qE -e "$1" <<<"$("${@:2}" 2>&1 || true)"; }

expect() { "$@" || fail "not true: $*"; }

# manual_text NAME [SED-EXPRESSION]: the code block that follows <!-- tested: NAME --> in the manual.
manual_text() {
  local text
  text=$(awk -v marker="<!-- tested: $1 -->" '
    index($0, marker) { state = 1; next }
    state && /^ *```/ { if (state++ == 2) exit; indent = index($0, "`"); next }
    state == 2 { print substr($0, indent) }' "$repository"/docs/operators/*.md)
  [[ -n $text ]] || fail "the manual has no code block marked $1"
  sed -E "${2:-}" <<<"$text"
}

# manual NAME [SED-EXPRESSION]: runs that block on the hub. The expression fills in its placeholders.
manual() {
  local text
  text=$(manual_text "$@")
  on hub timeout 900 bash -e -o pipefail -c "$text"
}

# certificate NAME ALTERNATIVE-NAMES: NAME.pem and NAME.key, issued by the manual's CA.
certificate() {
  [[ -f ca.pem ]] || manual certificate-authority
  manual node-certificate "/^install/d; s/IP:10.0.0.1/$2/; s/\bn1\b/$1/g"
} 2>/dev/null

# start_docker MACHINE [DOCKERD-OPTION...]
start_docker() {
  printf 'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]\n' >"$1/containerd.toml"
  machine start "$1" containerd containerd --config "$LAB/$1/containerd.toml"
  await 60 on "$1" test -S /run/containerd/containerd.sock
  machine start "$1" dockerd dockerd --containerd /run/containerd/containerd.sock --storage-driver overlay2 \
    --iptables=false --ip-forward=false --ip-masq=false "${@:2}"
  await 60 on "$1" docker version
}

# unpacked_images MACHINE docker|containerd: gives it the images. Hard links save unpacking them on every machine.
unpacked_images() {
  mkdir -p "$1/lib"
  cp -al "$TOOLS/images/$2" "$1/lib/" 2>/dev/null || cp -a "$TOOLS/images/$2" "$1/lib/"
  # Databases are changed in place.
  find "$1/lib/$2" -name '*.db' -exec sh -c 'cp -p "$1" "$1.own" && mv "$1.own" "$1"' _ {} \;
}

# signal_nodes SIGNAL MACHINE...: signals the data nodes there. Each machine sees only its own processes.
signal_nodes() {
  for name in "${@:2}"; do
    # shellcheck disable=SC2016 # expanded on the machine
    on "$name" sh -c 'for pid in $(pgrep -x java); do
      ! grep -qs "^data:" "/proc/$pid/root/etc/seatkeeper/seatkeeper.yaml" || kill -s "$1" "$pid"; done' _ "$1"
  done
}
