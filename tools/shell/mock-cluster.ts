/**
 * Stands in for a running cluster: functions of sh play TiUP, pd-ctl, kubectl and curl. Their state is a set of files in
 * the current folder, and the file `log` records each change.
 *
 * `off-ID` is a stopped server, `lost-ID` one that does not start again, `evicted-N` an evicted store, and `paused` the
 * pause of TiDB Operator. A test adds `behind-N`, `busy-N`, `pinned` (no leader moves), `async` (DR auto-sync), `no-pd` or
 * `new-pd` (no schedulers yet). With `fragile`, each new change kills the shell whose process is in the file `pid`.
 */

export interface MockServer {
  /** The id in TiUP, or the name of the Pod. */
  readonly id: string;
  readonly role: string;
  /** The address in PD. */
  readonly address: string;
}

/** Returns the functions. The stores are numbered from 1, and each list in `regions` has the stores of one Region. */
export function mockCluster(servers: readonly MockServer[], regions: readonly (readonly number[])[]): string {
  const stores = servers.filter(({ role }) => role === 'tikv' || role === 'tiflash');
  const members = servers.filter(({ role }) => role === 'pd');
  const each = (some: readonly MockServer[], body: string) =>
    `for server in ${some.map(({ id, role, address }, at) => `'${id} ${role} ${address} ${at + 1}'`).join(' ')}; do
      set -- $server; ${body}
    done`;
  return String.raw`
set -f
is() { [ -e "$1" ]; }
note() {
  if is fragile && ! grep -qxF "$*" log; then kill -KILL "$(cat pid)"; fi
  echo "$*" >>log
}
[ -e leader ] || echo '${members[0]?.id}' >leader
[ -e down-time ] || echo 30m0s >down-time
curl() { if is async; then echo '"state": "async"'; else echo '"state": "sync"'; fi; }
mock_regions() {
  printf '{"count":${regions.length},"regions":['
  for peers in ${regions.map((peers) => `'${peers.join(' ')}'`).join(' ')}; do
    printf '{"id":7,"start_key":"","epoch":{"version":1},"peers":['
    for n in $peers; do printf '{"role_name":"Voter","id":9,"store_id":%s},' $n; done
    printf '],"leader":{"role_name":"Voter"}'
    for n in $peers; do if is behind-$n; then printf ',"pending_peers":[{"id":9,"store_id":%s}]' $n; fi; done
    printf '},'
  done
  echo ']}'
}
mock_pd() {
  if is no-pd || is "off-$1"; then echo 'Failed to get: connection refused'; return; fi
  shift
  case $* in
    health) echo '['; ${each(
      members,
      String.raw`if is "off-$1"; then up=false; else up=true; fi
      printf '"name": "%s",\n"client_urls": [\n"http://%s"\n],\n"health": %s\n' "$1" "$3" $up`,
    )} ;;
    member) read -r name <leader; printf '{\n"leader": {\n"name": "%s",\n' "$name" ;;
    'member leader transfer '*) echo "$4" >leader; note "lead $4"; echo 'Success!' ;;
    store) echo '{'; ${each(
      stores,
      String.raw`state=Up busy=false leaders=5
      if is "off-$1"; then state=Disconnected; fi; if is busy-$4; then busy=true; fi
      if is evicted-$4 && ! is pinned; then leaders=0; fi
      printf '"id": %s,\n"address": "%s",\n"state_name": "%s"\n"leader_count": %s,\n"is_busy": %s,\n' $4 "$3" $state $leaders $busy`,
    )} ;;
    'scheduler show') echo '['; if is new-pd; then return; fi; echo '"balance-leader-scheduler"'; ${each(stores, `if is evicted-$4; then echo '"evict-leader-scheduler"'; fi`)} ;;
    'scheduler config '*) echo '{'; ${each(stores, String.raw`if is evicted-$4; then echo "\"$4\": ["; fi`)} ;;
    'scheduler add '*) : >evicted-$4; note "evict $4"; echo 'Success!' ;;
    'scheduler remove '*) rm evicted-${'$'}{3##*-} && note "return ${'$'}{3##*-}" && echo 'Success!' ;;
    region*) mock_regions ;;
    'config show') read -r value <down-time; printf '{\n"max-store-down-time": "%s",\n' "$value" ;;
    'config set '*) minutes=${'$'}{4%m}; echo "$((minutes / 60))h$((minutes % 60))m0s" >down-time; note "set $4"; echo 'Success!' ;;
  esac
}
tiup() {
  case $1/$2 in
    */display) [ "$3" = shop ] || return; ${each(servers, `if is "off-$1"; then up=Down; else up=Up; fi; echo "$1 $2 host 1/2 linux/x86_64 $up - /deploy"`)} ;;
    ctl:*) url=$4; shift 4; while [ "$1" != "${'$'}{1#--}" ]; do shift 2; done; mock_pd "${'$'}{url#*//}" "$@" ;;
    *) [ "$3" = shop ] || return; verb=$2 ids=$5; IFS=,; set -- $5; unset IFS
      for id; do if [ "$verb" = stop ]; then : >"off-$id"; elif ! is "lost-$id"; then rm -f "off-$id"; fi; done
      note "$verb $ids" ;;
  esac
}
kubectl() {
  case $* in
    exec*) pod=$4; shift 6; mock_pd "$pod" "$@" ;;
    'get pod'*) ${each(servers, `if is "off-$1"; then up=False; else up=True; fi; echo "$1 shop $2 node $up <none>"`)} ;;
    get*) if is paused; then echo 'paused is true'; fi ;;
    patch*true*) : >paused; note pause ;;
    patch*) rm -f paused; note resume ;;
    delete*) shift 4; while [ "$1" = "${'$'}{1#--}" ]; do pods="$pods $1"; shift; done; note "restart$pods" ;;
  esac
}
`;
}
