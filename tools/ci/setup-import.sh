#!/usr/bin/env bash
# Installs what `npm run test:import` needs, and only what is missing: Prometheus and MariaDB from the system's packages.
# The tests start their own servers, so the services of these packages are neither started nor left enabled.
set -euo pipefail

# promtool comes with Prometheus, as a part or as a dependency.
declare -A services=([prometheus]=prometheus [mariadb-server]=mariadb)
policy=/usr/sbin/policy-rc.d

missing=()
for package in "${!services[@]}"; do
  dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q 'install ok installed' || missing+=("$package")
done
if ((${#missing[@]} == 0)); then exit; fi
echo "installing packages: ${missing[*]}"
as_root=()
if ((EUID != 0)); then as_root=(sudo); fi

# Debian asks this script before it starts a service, and 101 means no. An administrator's own script stays as it is.
if ! test -e "$policy"; then
  trap '"${as_root[@]}" rm -f "$policy"' EXIT
  printf '#!/bin/sh\nexit 101\n' | "${as_root[@]}" install -m 755 /dev/stdin "$policy"
fi
"${as_root[@]}" apt-get update -qq
"${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
  -o DPkg::Lock::Timeout=600 "${missing[@]}" >/dev/null
if test -d /run/systemd/system; then
  for package in "${missing[@]}"; do "${as_root[@]}" systemctl disable --now "${services[$package]}"; done
fi
