name: Prepare Linux
description: Gives a runner what .ci/run expects of its machine.

inputs:
  java-version:
    description: The version of the JDK.
    default: '25'

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: ${{ inputs.java-version }}
        cache: maven
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        package-manager-cache: false
    - name: Install micromamba
      shell: bash
      run: |
        "$CONDA/bin/conda" create -q -y -p "$RUNNER_TEMP/micromamba" --override-channels -c conda-forge micromamba=2.9.0
        sudo ln -sf "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/micromamba
    - name: Allow the sandbox of Chromium
      shell: bash
      run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
