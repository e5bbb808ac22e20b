/**
 * Holds the shell functions that read a running cluster, and print one row for each server, member, store or Region.
 * Sources: tikv/pd, pkg/response; pingcap/tiup, pkg/cluster/manager/display.go.
 */

import { tr, translate } from '../../../base/messages/message';
import type { ClusterAccess } from '../action';
import type { ShellFunctions } from '../functions/shell-function';
import { tiupCommand } from '../tiup';
import { complaint } from './refusals';

const messages = {
  servers: tr('prints each server: its tag, name, role, whether it is up, and its Node'),
  members: tr('prints each PD member: its tag, name and health'),
  stores: tr(
    'prints each store: its tag, ID, state, leaders, eviction, whether EVICTED has it, and a file name',
  ),
  regions: tr('prints each Region with the stores of its peers, and those that are behind'),
  tagged: tr('tags each row as "wave" if it has one of these names, "down" if DOWN names it, or "other"'),
  notListed: tr('The running cluster does not list this exactly once:'),
  noSchedulers: tr('PD lists no scheduler. A new PD leader needs a few minutes for that.'),
  noAnswer: tr('The cluster did not answer.'),
};

function podRows({ operator, podQueries = [] }: ClusterAccess): string[] {
  const role = operator === 'v2' ? String.raw`pingcap\.com` : String.raw`app\.kubernetes\.io`;
  return [
    `columns='A:.metadata.name,B:.metadata.namespace,C:.metadata.labels.${role}/component,D:.spec.nodeName'`,
    `columns=$columns',E:.status.conditions[?(@.type=="Ready")].status,F:.metadata.deletionTimestamp'`,
    `pods=$(${podQueries.map((flags) => `kubectl get pod ${flags} --no-headers -o custom-columns="$columns"`).join(' && ')}) &&`,
    `  echo "$pods" | awk 'NF { print $1 "." $2, $1, $3, ($5 == "True" && $6 == "<none>" ? "up" : "down"), $4 }' | tagged "$1"`,
  ];
}

export const rowFunctions: ShellFunctions = {
  server_rows: {
    about: messages.servers,
    body: (access) =>
      access.platform === 'kubernetes'
        ? podRows(access)
        : [
            `${tiupCommand(access, 'display')} </dev/null |`,
            `  awk '$1 ~ /:[0-9]+$/ && NF > 5 { print $1, $1, $2, (/ (Up|Healthy)[| ]/ ? "up" : "down") }' | tagged "$1"`,
          ],
  },
  // A member is found by its name, by its address, or by TiUP's default name for that address, `pd-HOST-PORT`.
  member_rows: {
    about: messages.members,
    body: () => [
      String.raw`pd health | awk -F '"' '$2 == "name" { name = $4 } sub(/^https?:\/\//, "", $2) { url = $2 }`,
      String.raw`  $2 == "health" { match(url, /:[0-9]+$/); usual = "pd-" substr(url, 1, RSTART - 1) "-" substr(url, RSTART + 1); gsub(/\[|]/, "", usual)`,
      `    print name "," url "," usual, name, (/true/ ? "up" : "down") }' | tagged "$1"`,
    ],
  },
  // PD never shows an Offline store as Disconnected, so a heartbeat a minute older than the newest counts as silence.
  // The file name depends on EVICTED, so that a plan which has seen an eviction never takes it for its own.
  // An empty list of schedulers would hide the evictions (tikv/pd, prepare_checker.go).
  store_rows: {
    about: messages.stores,
    body: (_, language) => [
      'evicted=$(pd scheduler show) || return',
      'case $evicted in *evict-leader-scheduler*) evicted=$(pd scheduler config evict-leader-scheduler) || return ;;',
      `  *-scheduler*) ;; *) echo "${translate(messages.noSchedulers, language)}" >&2; return 1 ;; esac`,
      `{ echo "$evicted"; pd store; } | awk -v meant=",\${EVICTED}," '{ gsub(/[",]/, "") } $1 ~ /^[0-9]+:$/ && $2 ~ /^[[]/ { evicted[$1 + 0] = 1 }`,
      '  $1 == "id:" { ids[++count] = id = $2 } $1 == "address:" { address[id] = $2 } $1 == "leader_count:" { leaders[id] = $2 }',
      '  $1 == "state_name:" { state[id] = $2 } $1 == "is_busy:" && $2 == "true" { state[id] = "busy" }',
      '  $1 == "last_heartbeat_ts:" { split($2, t, /[-T:.+Z]/); beat[id] = ((((t[1] * 12 + t[2]) * 31 + t[3]) * 24 + t[4]) * 60 + t[5]) * 60 + t[6]',
      '    if (beat[id] > newest) newest = beat[id] }',
      '  END { for (i = 1; i <= count; i++) { id = ids[i]; if (state[id] == "Offline" && newest - beat[id] < 60) state[id] = "Up"',
      '    stays = index(meant, "," id ",") > 0; file = id "-" stays "-" address[id]',
      `    if (state[id] != "Tombstone") print address[id], id, state[id], leaders[id] + 0, evicted[id] + 0, stays, file } }' | tagged "$1"`,
    ],
  },
  // PD prints Regions on one line or indented, depending on its version. In both forms, each peer ends a record at "}".
  // A row is `region ID STORE:ROLE…`, and the role of a pending or down peer is `behind`.
  region_rows: {
    about: messages.regions,
    body: () => [
      String.raw`pd region "$@" | awk -v RS='}' 'function field(key) { return match($0, "\"" key "\":[A-Za-z0-9\"]+") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : "" }`,
      String.raw`  { gsub(/[ \n]/, "") } NR == 1 { count = field("count") } /"start_key"/ { if (seen++) print row; row = "region " field("id") }`,
      '  /"peers"/ { part = "peers" } /"leader"/ { part = "" } /"(down|pending)_peers"/ { part = "behind" }',
      '  part && /"store_id"/ { role = /"is_learner":true/ ? "Learner" : field("role_name"); gsub(/"/, "", role)',
      '    row = row " " field("store_id") ":" (part == "behind" ? part : role) }',
      `  END { if (seen) print row; if (count == "" || count + 0 != seen + 0) print "failed" }'`,
    ],
  },
  // The first column has the row's names, with commas. A name also matches what begins with it and a dot, as a Pod's
  // address does. TiUP would silently skip a name that it does not know.
  tagged: {
    about: messages.tagged,
    body: (_, language) => [
      `awk -v wave="$1" -v down="\${DOWN}" 'BEGIN { split(wave, stops, ","); split(down, absent, ",") }`,
      '  function has(name) { return index("," $1 ",", "," name ",") || index("," $1, "," name ".") }',
      '  { tag = "other"; for (i in absent) if (has(absent[i])) tag = "down"',
      '    for (i in stops) if (has(stops[i])) { tag = "wave"; found[i]++ } $1 = tag; print }',
      `  END { if (!NR) { ${complaint(messages.noAnswer, language)} }`,
      `    else for (i in stops) if (found[i] != 1) { ${complaint(messages.notListed, language, 'stops[i]')} } exit bad }'`,
    ],
  },
};
