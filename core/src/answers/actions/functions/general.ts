/** Holds the shell functions that change plans and next steps share. */

import { tr, translate } from '../../../base/messages/message';
import { pdCtlOf } from '../pd-ctl';
import { accessForPod } from '../pods';
import type { ShellFunctions } from './shell-function';

const messages = {
  pd: tr('pd-ctl that fails when PD refuses'),
  storeId: tr('the IDs of the stores at these addresses, or a word that PD refuses'),
  noStore: tr('PD did not list a store at each of:'),
  storeValues: tr('prints a field of these stores, or "gone" for a store that PD no longer lists'),
  storesHave: tr('fails unless a field has this value in all these stores; if it fails, set the value again'),
  untilDrained: tr('waits until these stores are empty, or their Region count has not fallen for 5 minutes'),
  storeGone: tr('fails until the store of this Pod is Tombstone'),
  notGone: tr('PD does not show this store as removed yet:'),
  memberName: tr('the name of the PD member in this Pod'),
  zonesEven: tr('takes a label, a number of zones and Pods to leave out; fails unless the rest run evenly'),
  uneven: tr('The zones are not even, or a Pod is not running.'),
  untilRolled: tr(
    'waits until TiDB Operator has restarted these Pods, and all have been healthy for a minute',
  ),
  notRolled: tr('TiDB Operator has not begun within 10 minutes, or not finished within a day:'),
  mustShow: tr('prints its input, and fails unless a line matches'),
  jsonText: tr('escapes a text for a string of JSON or YAML'),
};

export const generalFunctions: ShellFunctions = {
  until_drained: {
    about: messages.untilDrained,
    body: () => [
      "fewest='' quiet=0",
      'while counts=$(store_values region_count "$@"); do',
      `  left=$(echo "$counts" | awk '{ sum += $2 } END { print sum }')`,
      '  echo "region_count $left"',
      '  if [ -z "$fewest" ] || [ "$left" -lt "$fewest" ]; then fewest=$left quiet=0; else quiet=$((quiet + 1)); fi',
      '  if [ "$left" -eq 0 ] || [ "$quiet" -ge 10 ]; then return 0; fi',
      '  sleep 30',
      'done',
      'return 1',
    ],
  },
  stores_have: {
    about: messages.storesHave,
    body: () => [
      'field=$1 value=$2; shift 2',
      `store_values "$field" "$@" | awk -v wanted="^($value)$" '1; $2 !~ wanted { bad = 1 } END { exit bad || !NR }'`,
    ],
  },
  // A store is named by its id or its address. PD omits some fields that are 0, and it does not list Tombstones.
  store_values: {
    about: messages.storeValues,
    body: () => [
      `pd store | awk -v words="$*" 'BEGIN { count = split(words, word) } { line = $0; gsub(/[",]/, "") }`,
      '  $1 == "count:" { ok = 1 } $1 == "id:" { id = $2 }',
      '  $1 == "address:" { address = $2; value[id] = value[address] = 0 }',
      '  $1 == word[1] ":" { value[id] = value[address] = $2 }',
      '  END { if (!ok) { print line > "/dev/stderr"; exit 1 }',
      `    for (i = 2; i <= count; i++) print word[i], (word[i] in value ? value[word[i]] : "gone") }'`,
    ],
  },
  store_id: {
    about: messages.storeId,
    body: ({ platform }, language) => [
      `pd store | awk -v wanted="$*" 'BEGIN { count = split(wanted, address) }`,
      '  /"id":/ { id = $2; sub(/,/, "", id) }',
      // Match the whole name by including the character after it. On Kubernetes that is a dot, because a Pod's address
      // is `POD.SERVICE`. Elsewhere it is the closing quote of the JSON string.
      String.raw`  /"address":/ { for (i in address) if (index($2, "\"" address[i] "${platform === 'kubernetes' ? '.' : '\\"'}") == 1) ids = ids (found++ ? "," : "") id }`,
      '  END { if (found == count) { print ids; exit }',
      `    print "${translate(messages.noStore, language)}", wanted > "/dev/stderr"; print "unknown"; exit 1 }'`,
    ],
  },
  // PD's list leaves out the stores that are Tombstone.
  store_gone: {
    about: messages.storeGone,
    body: (_, language) => [
      `pd store | awk -F '"' -v pod="$1" '$2 == "count" { ok = 1 } $2 == "address" && index($4, pod ".") == 1 { left = 1 }`,
      `  END { if (left || !ok) { print "${translate(messages.notGone, language)}", pod > "/dev/stderr"; exit 1 } }'`,
    ],
  },
  // With `clusterDomain` or `acrossK8s`, a member's name is the whole DNS name of its Pod.
  member_name: {
    about: messages.memberName,
    body: () => [
      `pd member | awk -F '"' -v pod="$1" '$2 == "name" && index($4, pod ".") == 1 && !seen[$4]++ { name = $4; count++ }`,
      `  END { print (count == 1 ? name : pod) }'`,
    ],
  },
  // pd-ctl exits with 0 even if PD refuses or is unreachable. It prints "Success" or JSON only for status 200, so awk
  // checks for that output.
  pd: {
    about: messages.pd,
    body: (access) => [
      // With an empty address and version, the command uses the variables `${PD}` and `${VERSION}` instead.
      `${pdCtlOf({ ...accessForPod(access, access.pdAddress), pdAddress: '', version: '' })('"$@"')} </dev/null |`,
      String.raw`  awk '1; /^(Success|[{"]|\[]?$|null$)/ { ok = 1 } END { exit !ok }'`,
    ],
  },
  // It reads `kubectl get pod -o wide`. The column RESTARTS may have blanks, so the Node is counted from the end.
  // The line of a Node without the label ends with its version.
  zones_even: {
    about: messages.zonesEven,
    body: ({ context }, language) => [
      // With several Kubernetes clusters, the first argument is the context of the Pods.
      ...(context === undefined ? [] : ['context=$1; shift']),
      `{ kubectl get nodes${context === undefined ? '' : ' --context "$context"'} -L "$1" --no-headers; cat; } | awk -v zones="$2" -v skip=" $* " '`,
      '  $1 == "NAME" { pods = 1; next } !pods { zone[$1] = $NF; next } index(skip, " " $1 " ") { next }',
      '  { z = zone[$(NF - 2)]; print $1, $3, z; if (z ~ /^$|^v1[.]/ || $3 != "Running") bad = 1 }',
      '  !count[z]++ { used++ } count[z] > most { most = count[z] }',
      '  END { for (z in count) if (most - (used < zones ? 0 : count[z]) > 1) bad = 1',
      `    if (bad || !used) { print "${translate(messages.uneven, language)}" > "/dev/stderr"; exit 1 } }'`,
    ],
  },
  // The arguments are those of `kubectl get`: a TidbCluster, and then its StatefulSets. Right after a patch they still
  // look finished, and a TidbCluster has no observedGeneration. Since v1.6, TiDB Operator writes the generation that it
  // has seen on each StatefulSet (pkg/manager/utils/statefulset.go). With an older one, the restart itself must be seen.
  // The quiet minute covers the operator's resync of 30 s, and the 20 s until PD shows a silent store as Disconnected.
  until_rolled: {
    about: messages.untilRolled,
    body: (_, language) => [
      "begun='' quiet=0 polls=0",
      String.raw`columns='{.metadata.generation}|{.metadata.annotations.tidb\.pingcap\.com/owner-generation}|{.status.observedGeneration}'`,
      `columns=$columns'|{.spec.replicas}|{.status.updatedReplicas}|{.status.readyReplicas}'`,
      `columns=$columns'|{.status.conditions[?(@.type=="Ready")].status}|{.status.*.phase}'`,
      String.raw`while rows=$(kubectl get "$@" -o jsonpath="{range .items[*]}$columns{'\n'}{ end }"); do`,
      `  state=$(echo "$rows" | awk -F '|' -v begun="$begun" 'NR == 1 { wanted = $1; busy = $7 != "True" || $8 ~ /Upgrade|Scale/; next }`,
      '    $2 == "" { unmarked = 1 } $2 != "" && $2 < wanted { behind = 1 } $5 + 0 != $4 { begun = busy = 1 } $3 != $1 || $6 + 0 != $4 { busy = 1 }',
      `    END { print (NR < 2 || behind || (unmarked && !begun) ? "pending" : busy ? "rolling" : "healthy") }')`,
      '  echo "$1 $state"; polls=$((polls + 1))',
      '  if [ "$state" != pending ]; then begun=1; fi',
      '  if [ "$state" = healthy ]; then quiet=$((quiet + 1)); else quiet=0; fi',
      '  if [ "$quiet" -gt 6 ]; then return 0; fi',
      '  if [ "$polls" -gt 8640 ] || { [ -z "$begun" ] && [ "$polls" -gt 60 ]; }; then',
      `    echo "${translate(messages.notRolled, language)} $1" >&2; return 1`,
      '  fi',
      '  sleep 10',
      'done',
      'return 1',
    ],
  },
  must_show: {
    about: messages.mustShow,
    body: () => [`awk -v wanted="$1" '1; $0 ~ wanted { ok = 1 } END { exit !ok }'`],
  },
  json_text: {
    about: messages.jsonText,
    body: () => [
      String.raw`printf '%s\n' "$1" | awk 'BEGIN { as["\""] = "\\\""; as["\\"] = "\\\\"; as["\177"] = "\\u007f"`,
      String.raw`    for (i = 1; i < 32; i++) as[sprintf("%c", i)] = sprintf("\\u%04x", i) }`,
      String.raw`  NR > 1 { printf "\\n" }`,
      '  { for (i = 1; i <= length($0); i++) { c = substr($0, i, 1); printf "%s", (c in as ? as[c] : c) } }\'',
    ],
  },
};
