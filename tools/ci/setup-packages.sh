#!/usr/bin/env bash
# tools/ci/setup-packages.sh PHASE…
# Installs the Debian packages that these phases of .ci/run need, unless they or their programs are there.
# Where apt cannot be used, it names the missing ones and exits with 77, which skips the phase. A failed install exits with 1.
set -euo pipefail

# The fonts are those of fonts.conf, and one for Chinese.
browser='chromium-headless-shell fonts-inter fonts-jetbrains-mono fonts-noto-cjk'
declare -A packages=(
  [browser]=$browser
  # code-server builds native modules when it is installed.
  [editor]="$browser libkrb5-dev libx11-dev libxkbfile-dev libsecret-1-dev pkg-config make g++ python3"
  [neovim]=neovim
  [shell]='shellcheck dash zsh'
  [import]='prometheus mariadb-server'
  [windows]='wine wine64'
)

# The tests start their own servers, so these services are neither started nor left enabled.
declare -A services=([prometheus]=prometheus [mariadb-server]=mariadb)
policy=/usr/sbin/policy-rc.d

has() { # programs
  local program
  for program in "$@"; do command -v "$program" >/dev/null || return; done
}

# Succeeds if the package is installed, or if the machine has its contents from elsewhere.
is_there() { # package
  if [[ $(dpkg-query -W -f '${Status}' "$1") == *' ok installed' ]]; then return; fi
  case $1 in
    chromium-headless-shell) has "${CHROMIUM:-/usr/lib/chromium/chromium-headless-shell}" ;;
    fonts-inter) fc-list -q Inter ;;
    fonts-jetbrains-mono) fc-list -q 'JetBrains Mono' ;;
    fonts-noto-cjk) fc-list -q 'Noto Sans CJK SC' ;;
    libkrb5-dev) pkg-config --exists krb5 ;;
    libx11-dev) pkg-config --exists x11 ;;
    libxkbfile-dev) pkg-config --exists xkbfile ;;
    libsecret-1-dev) pkg-config --exists libsecret-1 ;;
    neovim) has "${NVIM:-nvim}" ;;
    prometheus) has prometheus promtool ;;
    mariadb-server) PATH=$PATH:/usr/sbin has mariadbd mariadb mariadb-admin mariadb-install-db mysqldump ;;
    wine64) has wine ;;
    *) has "$1" ;;
  esac
} 2>/dev/null

skip() { # reason
  echo "${missing[*]} cannot be installed $1" >&2
  exit 77
}

missing=()
new_services=()
for phase in "$@"; do
  for package in ${packages[$phase]:?is no phase that needs packages}; do
    if is_there "$package"; then continue; fi
    missing+=("$package")
    if [[ -n ${services[$package]:-} ]]; then new_services+=("${services[$package]}"); fi
  done
done
if ((${#missing[@]} == 0)); then exit; fi

has apt-get || skip 'without apt-get'
as_root=()
if (($(id -u) != 0)); then
  as_root=(sudo -n)
  "${as_root[@]}" true 2>/dev/null || skip 'without root or a sudo that needs no password'
fi

echo "installing packages: ${missing[*]}" >&2
# Debian asks this script before it starts a service, and 101 means no. An administrator's own script stays as it is.
if ((${#new_services[@]} > 0)) && ! test -e "$policy"; then
  trap '"${as_root[@]}" rm -f "$policy"' EXIT
  "${as_root[@]}" install -m 755 /dev/stdin "$policy" <<<$'#!/bin/sh\nexit 101'
fi
"${as_root[@]}" apt-get update -qq >&2 || exit 1
"${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
  -o DPkg::Lock::Timeout=600 "${missing[@]}" >/dev/null || exit 1
if ((${#new_services[@]} > 0)) && test -d /run/systemd/system; then
  "${as_root[@]}" systemctl disable --now "${new_services[@]}"
fi
