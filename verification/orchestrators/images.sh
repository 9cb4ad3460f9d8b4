# shellcheck shell=bash disable=SC2154,SC2034 # suite.sh sets and reads the variables
# Builds the images without a registry, and leaves them unpacked in $TOOLS/images:
# seatkeeper:current, :previous (the release to upgrade from), :next (current again), :broken (`serve` fails), and pause.

steps=(build unpack)

derive() { on hub env DOCKER_BUILDKIT=1 docker build --quiet --network none --tag "$1" -; }

step_build() {
  machine boot hub
  start_docker hub --bridge none
  sh "$repository/verification/deployment-tests/src/test/resources/base-image.sh" "$JAVA_HOME" base.tar
  # All machines share this host's processors: without the optimising compiler, a starting JVM takes less from the others.
  on hub docker import -c 'ENV PATH=/opt/java/bin:/usr/local/bin:/usr/bin' -c 'ENV JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1' \
    base.tar base:1

  local base='--quiet --network host --build-arg JAVA=base:1'
  (cd "$repository" && manual docker-build "s/VERSION/current $base/")
  (cd "$TOOLS/previous" && manual docker-build "s/VERSION/previous $base/")
  printf 'FROM seatkeeper:current\nLABEL build=next\n' | derive seatkeeper:next
  printf 'FROM base:1\nUSER 65535\nENTRYPOINT ["sleep", "infinity"]\n' | derive pause:1
  derive seatkeeper:broken <<'END'
FROM seatkeeper:current
ENTRYPOINT ["sh", "-c", "[ $1 != serve ] || { echo a broken build >&2; exit 1; }; exec seatkeeper \"$@\"", "sh"]
END
}

step_unpack() {
  on hub docker save --output images.tar seatkeeper:{current,previous,next,broken} pause:1
  on hub ctr --namespace k8s.io images import images.tar >/dev/null
  on hub docker builder prune --all --force >/dev/null
  machine down
  rm -rf "$TOOLS/images" hub/lib/docker/{network,buildkit}
  mkdir "$TOOLS/images"
  mv hub/lib/{docker,containerd} "$TOOLS/images/"
}
