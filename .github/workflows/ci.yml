# Runs the gate, .ci/run. See docs/internals/ci.md.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    runs-on: ubuntu-24.04
    # The gate plans for 30 minutes, but slowness must not fail it.
    timeout-minutes: 60
    container:
      # .ci/setup.sh installs Debian packages, and Ubuntu has Chromium only as a snap.
      image: debian:12
      # --privileged, --cgroupns: tests mount file systems, create network namespaces and run Podman.
      # --init: reaps the processes that tests orphan.
      # --tmpfs: Docker's own /dev/shm is small and noexec, and Podman's overlay storage cannot lie on the container's overlay.
      options: --privileged --cgroupns=host --init --tmpfs /dev/shm:rw,exec,size=6g
    env:
      LANG: C.UTF-8
    steps:
      # Without Git, the checkout would be an archive with no history.
      - name: Install what the Debian image lacks
        run: |
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends \
            ca-certificates e2fsprogs git maven procps python3 xz-utils zstd
          # The workspace belongs to the runner's user, and the job runs as root.
          git config --system --add safe.directory "$GITHUB_WORKSPACE"

      - uses: actions/checkout@v7
        with:
          # The gate selects tests by what has changed since each last passed.
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'

      # The oldest version that the manual allows.
      - uses: actions/setup-node@v7
        with:
          node-version: '26'

      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none

      # Debian's Maven is too old for the build, but can fetch a newer one.
      - name: Install Maven
        working-directory: /tmp
        run: |
          mvn -B -q dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
          tar -xzf apache-maven-3.10.3-bin.tar.gz -C /opt
          echo /opt/apache-maven-3.10.3/bin >>"$GITHUB_PATH"

      # The cache of setup-java looks under $HOME, which in a container job is not the home directory that Maven uses.
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-

      - run: .ci/run

      - name: Upload the logs
        # A job that times out counts as cancelled.
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ github.run_attempt }}
          path: |
            target/ci.log
            **/target/surefire-reports
            **/target/failsafe-reports
          if-no-files-found: ignore
          retention-days: 14
