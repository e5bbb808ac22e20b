/** Holds the shell functions that decide whether nodes may stop now. Each fails if the cluster does not answer. */

import { tr } from '../../../base/messages/message';
import type { ShellFunctions } from '../functions/shell-function';
import { execInPdPod, pdUrl, tlsFlags } from '../pd-ctl';
import { accessForPod } from '../pods';
import { complaint, stopRefusals } from './refusals';

const messages = {
  answers: tr('fails unless the cluster answers under this name'),
  mayStop: tr('takes servers, PD members and stores; fails unless the cluster can spare them now'),
  servers: tr('fails unless all other servers are up'),
  unplanned: tr(
    'This Pod has moved to a Node of the wave. List the Pods again, and plan the remaining Nodes:',
  ),
  noneLeft: tr('No Pod of this role would be left:'),
  members: tr('fails unless all other PD members are healthy, and are a majority'),
  stores: tr('fails unless all other stores are Up, and each Region keeps a majority without these'),
  noRegions: tr('PD did not list the Regions.'),
  caughtUp: tr(
    'fails unless PD is healthy, and these stores are Up, not busy, and have no pending or down peer',
  ),
  behind: tr('Peers that are still pending or down:'),
  inSync: tr('fails unless DR auto-sync is in the state sync'),
  notInSync: tr('DR auto-sync is not in the state sync.'),
  downTime: tr('fails unless max-store-down-time is one of these numbers of minutes'),
  otherDownTime: tr('These steps expect another max-store-down-time. PD has:'),
};

export const checkFunctions: ShellFunctions = {
  cluster_answers: { about: messages.answers, body: () => ["server_rows '' >/dev/null"] },
  may_stop: {
    about: messages.mayStop,
    body: ({ platform }) => [
      `servers_up "$1"${platform === 'kubernetes' ? ' "$4"' : ''} && members_stay "$2" && stores_stay "$3"`,
    ],
  },
  // The second argument has the Nodes that will be drained. Earlier drains may have moved Pods to them.
  servers_up: {
    about: messages.servers,
    body: ({ platform }, language) => {
      const isDown = `$1 == "other" && $4 != "up" { ${complaint(stopRefusals.serverDown.says, language, '$2')} }`;
      return platform === 'tiup'
        ? [
            `rows=$(server_rows "$1") && echo "$rows" | awk '$3 !~ /^(tidb|tiproxy|cdc|tso|scheduling)$/ { next }`,
            `  ${isDown} END { exit bad }'`,
          ]
        : [
            `rows=$(server_rows "$1") && echo "$rows" | awk -v drained=",$2," '$3 !~ /^(pd|tikv|tiflash|tidb|tiproxy|ticdc|tso|scheduling)$/ { next }`,
            `  ${isDown}`,
            `  $1 == "other" && index(drained, "," $5 ",") { $1 = "wave"; if ($3 ~ /^(pd|tikv|tiflash)$/) { ${complaint(messages.unplanned, language, '$2')} } }`,
            '  $3 ~ /^(tidb|tiproxy)$/ { if ($1 == "wave") stops[$3] = 1; else if ($4 == "up") stays[$3] = 1 }',
            `  END { for (role in stops) if (!stays[role]) { ${complaint(messages.noneLeft, language, 'role')} } exit bad }'`,
          ];
    },
  },
  // A Region in a joint state needs a majority of its old voters, and one of its new voters (raft-rs, JointConfig).
  // An eviction ends only after its store has caught up, so one that remains shows an unfinished wave.
  // A busy store counts as absent, as it does for the mark.
  stores_stay: {
    about: messages.stores,
    body: (_, language) => [
      'rows=$(store_rows "$1") || return',
      `{ echo "$rows"; for id in $(echo "$rows" | awk '$1 == "wave" { print $2 }'); do region_rows store "$id"; done; } | awk '`,
      `  $1 == "other" && $3 != "Up" && $3 != "busy" { ${complaint(stopRefusals.storeDown.says, language, '$2, $3')} }`,
      `  $1 == "other" && $5 && !$6 { ${complaint(stopRefusals.evicted.says, language, '$2')} }`,
      `  $1 == "wave" || $1 == "down" || $3 == "busy" { absent[$2] = $1 } $1 == "failed" { ${complaint(messages.noRegions, language)} }`,
      '  $1 == "region" { before = after = votes = 0; for (i = 3; i <= NF; i++) { split($i, peer, ":")',
      '      if (peer[2] ~ /Learner|behind/) continue; if (absent[peer[1]] == "wave") votes = 1',
      '      vote = absent[peer[1]] || index($0, " " peer[1] ":behind") ? -1 : 1',
      '      if (peer[2] != "IncomingVoter") before += vote; if (peer[2] != "DemotingVoter") after += vote }',
      `    if (votes && (before < 1 || after < 1) && !told++) { ${complaint(stopRefusals.noMajority.says, language, '$2')} } }`,
      `  END { exit bad }'`,
    ],
  },
  caught_up: {
    about: messages.caughtUp,
    body: (_, language) => [
      `members_stay '' && rows=$(store_rows "$1") || return`,
      `{ echo "$rows"; region_rows check pending-peer; region_rows check down-peer; } | awk '$1 == "wave" { wave[$2 ":behind"] = 1 }`,
      `  $1 == "wave" && $3 != "Up" { ${complaint(stopRefusals.storeDown.says, language, '$2, $3')} } $1 == "failed" { ${complaint(messages.noRegions, language)} }`,
      '  $1 == "region" { for (i = 3; i <= NF; i++) if (($i in wave) && !seen[$2, $i]++) behind++ }',
      `  END { if (behind) { ${complaint(messages.behind, language, 'behind')} } exit bad }'`,
    ],
  },
  members_stay: {
    about: messages.members,
    body: (_, language) => [
      `rows=$(member_rows "$1") && echo "$rows" | awk '$1 != "wave" && $3 == "up" { left++ }`,
      `  $1 == "other" && $3 != "up" { ${complaint(stopRefusals.memberDown.says, language, '$2')} }`,
      `  END { if (left * 2 <= NR) { ${complaint(stopRefusals.noPdMajority.says, language)} } exit bad }'`,
    ],
  },
  // pd-ctl has no command for this status.
  dr_in_sync: {
    about: messages.inSync,
    body: (access, language) => {
      const own = { ...accessForPod(access, access.pdAddress), pdAddress: '' };
      const exec = access.platform === 'kubernetes' ? `${execInPdPod(own)} ` : '';
      return [
        `${exec}curl -fgsS -m 30${tlsFlags(access)} ${pdUrl(own)}/pd/api/v1/replication_mode/status </dev/null |`,
        `  awk '/"state": *"sync"|"mode": *"majority"/ { ok = 1 } END { if (!ok) { ${complaint(messages.notInSync, language)} } exit bad }'`,
      ];
    },
  },
  down_time_is: {
    about: messages.downTime,
    body: (_, language) => [
      `pd config show | awk -F '"' -v wanted=" $* " '$2 == "max-store-down-time" { value = $4`,
      `    count = split(value, part, /[hms]/); minutes = part[count - 3] * 60 + part[count - 2] + part[count - 1] / 60 }`,
      `  END { if (!index(wanted, " " int(minutes + 0.5) " ") || value == "") { ${complaint(messages.otherDownTime, language, 'value')} } exit bad }'`,
    ],
  },
};
