# shellcheck shell=bash disable=SC2154 # suite.sh sets the variables
# Controls the buyers (buyers.mjs), and records each scenario's result.

planned_limit_millis=2000
crash_limit_millis=5000

buyers() { on hub curl --silent --show-error --fail-with-body "http://127.0.0.1:9000/$1"; }

# start_buyers TARGET: with the secret key in the file `keys`. Returns once they are buying.
start_buyers() {
  machine start hub buyers "$(command -v node)" "$scripts/buyers.mjs" keys "$1"
  await 60 buyers started
}

stop_buyers() { buyers stop; }

begin() { buyers begin; }

# finish SCENARIO planned|crash|outage: fails if a booking was lost or a seat sold twice. A long pause fails the suite at its end.
finish() {
  local report pause slowest bookings limit verdict=''
  report=$(buyers finish) || fail "$1: $report"
  read -r pause slowest bookings <<<"$report"
  case $2 in
    planned) limit=$planned_limit_millis ;;
    crash) limit=$crash_limit_millis ;;
    outage) limit='' ;;
  esac
  [[ -z $limit ]] || ((pause <= limit)) || verdict='TOO LONG'
  printf '%-20s %-18s %5s ms %8s %7s ms %9s %s\n' "$suite" "$1" "$pause" "${limit:+$limit ms}" "$slowest" "$bookings" "$verdict" |
    tee -a "$results/table"
}

# leads ADDRESS: whether that node leads the shard.
leads() { says '"leader":true' on hub curl -sm 5 "http://$1:8080/health/ready"; }

# Each suite defines `members`.
has_three_voters() { says 'main, people: sells on when one voter is lost' members; }
