name: Regionwise
description: Finds the mistakes in TiDB topologies and manifests, notes them on the pull request's lines, and lists them in the job's summary.
author: Regionwise
branding:
  icon: shield
  color: blue
inputs:
  paths:
    description: Files and folders to check, separated by spaces or line breaks.
    default: .
  fail-on:
    description: The lowest severity that fails the step, or never. The default is the value in .regionwise.yaml, or error.
    default: ''
  cluster-version:
    description: The version of TiDB, where the files do not say it.
    default: ''
  baseline:
    description: A file of findings that are known and do not count, as --write-baseline makes it.
    default: ''
  sarif:
    description: A file to write the findings to as well, for github/codeql-action/upload-sarif.
    default: ''
  change-from:
    description: A git revision. The change plan from it to each of the paths goes into the summary of the job.
    default: ''
  overview:
    description: With true, the overview of the clusters in the paths goes into the summary of the job.
    default: 'false'
runs:
  using: composite
  steps:
    - name: Install
      shell: bash
      working-directory: ${{ github.action_path }}
      run: npm ci
    - name: Check
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        FAIL_ON: ${{ inputs.fail-on }}
        CLUSTER_VERSION: ${{ inputs.cluster-version }}
        BASELINE: ${{ inputs.baseline }}
        SARIF: ${{ inputs.sarif }}
        REGIONWISE: ${{ github.action_path }}/server/bin/regionwise.mjs
      run: |
        read -r -a paths <<<"${PATHS//[$'\r\n']/ }"
        flags=(--format github --output "markdown=$GITHUB_STEP_SUMMARY")
        if test -n "$FAIL_ON"; then flags+=(--fail-on "$FAIL_ON"); fi
        if test -n "$CLUSTER_VERSION"; then flags+=(--cluster-version "$CLUSTER_VERSION"); fi
        if test -n "$BASELINE"; then flags+=(--baseline "$BASELINE"); fi
        if test -n "$SARIF"; then flags+=(--output "sarif=$SARIF"); fi
        code=0
        node "$REGIONWISE" check "${paths[@]}" "${flags[@]}" || code=$?
        # GitHub shows only ten annotations of each severity, so the log gets the count from the summary.
        sed -n 's/^\*\*Regionwise\*\*/Regionwise/p' "$GITHUB_STEP_SUMMARY"
        exit "$code"
    - name: Write the overview
      if: ${{ !cancelled() && inputs.overview == 'true' }}
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        CLUSTER_VERSION: ${{ inputs.cluster-version }}
        REGIONWISE: ${{ github.action_path }}/server/bin/regionwise.mjs
      run: |
        read -r -a paths <<<"${PATHS//[$'\r\n']/ }"
        flags=(--format markdown)
        if test -n "$CLUSTER_VERSION"; then flags+=(--cluster-version "$CLUSTER_VERSION"); fi
        node "$REGIONWISE" overview "${paths[@]}" "${flags[@]}" >>"$GITHUB_STEP_SUMMARY"
    - name: Plan the change
      if: ${{ !cancelled() && inputs.change-from != '' }}
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        FAIL_ON: ${{ inputs.fail-on }}
        CHANGE_FROM: ${{ inputs.change-from }}
        CLUSTER_VERSION: ${{ inputs.cluster-version }}
        LINK_BASE: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.sha }}/
        REGIONWISE: ${{ github.action_path }}/server/bin/regionwise.mjs
      run: |
        read -r -a paths <<<"${PATHS//[$'\r\n']/ }"
        flags=(--format markdown --link-base "$LINK_BASE")
        if test -n "$CLUSTER_VERSION"; then flags+=(--cluster-version "$CLUSTER_VERSION"); fi
        if test "$FAIL_ON" = never; then flags+=(--fail-on never); fi
        code=0
        for path in "${paths[@]}"; do
          node "$REGIONWISE" change "$CHANGE_FROM:$path" "$path" "${flags[@]}" >>"$GITHUB_STEP_SUMMARY" || code=$?
        done
        exit "$code"
