/** Holds the shell functions that move leaders for a planned stop, and wait for the cluster. Every wait has a limit. */

import { tr, translate } from '../../../base/messages/message';
import type { ShellFunctions } from '../functions/shell-function';
import { stopRefusals } from './refusals';

const messages = {
  within: tr('takes minutes and a command; repeats the command until it succeeds or the time is over'),
  gaveUp: tr('The wait timed out, so the commands after it did not run:'),
  evict: tr(
    'moves the leaders off these stores, and notes each new eviction in a file; with "some", it accepts that some cannot move',
  ),
  ownEvictions: tr('takes stores and a command; runs it for each eviction that evict_leaders has noted'),
  notOurs: tr('These steps did not evict the leaders of this store, so its eviction stays:'),
  pdLeader: tr('fails while one of these members leads PD, and then asks another to lead'),
  untilCaughtUp: tr('waits up to an hour until these stores have stayed caught up for a minute'),
};

/** PD does not record who added an eviction. A file does, because it outlasts the shell. */
const evictionNote = '"$HOME/.regionwise-evicted-$store"';

export const waitFunctions: ShellFunctions = {
  within: {
    about: messages.within,
    body: (_, language) => [
      'tries=$(($1 * 6)); shift',
      'until "$@"; do',
      `  if [ "$tries" -le 0 ]; then echo "${translate(messages.gaveUp, language)} $1" >&2; return 1; fi`,
      '  tries=$((tries - 1)); sleep 10',
      'done',
    ],
  },
  // A large store takes long to empty, so the wait goes on while it makes progress.
  evict_leaders: {
    about: messages.evict,
    body: (_, language) => [
      'rows=$(store_rows "$2") || return',
      `for store in $(echo "$rows" | awk '$1 == "wave" && !$5 { print $7 }'); do`,
      `  touch ${evictionNote} && pd scheduler add evict-leader-scheduler "\${store%%-*}" || return`,
      'done',
      "fewest='' quiet=0",
      'while rows=$(store_rows "$2"); do',
      `  left=$(echo "$rows" | awk '$1 == "wave" { sum += $4 } END { print sum + 0 }')`,
      '  echo "leader_count $left"',
      '  if [ -z "$fewest" ] || [ "$left" -lt "$fewest" ]; then fewest=$left quiet=0; else quiet=$((quiet + 1)); fi',
      '  if [ "$left" -eq 0 ] || { [ "$quiet" -ge 12 ] && [ "$1" = some ]; }; then return 0; fi',
      `  if [ "$quiet" -ge 12 ]; then echo "${translate(stopRefusals.leadersStay.says, language)}" >&2; return 1; fi`,
      '  sleep 10',
      'done',
      'return 1',
    ],
  },
  own_evictions: {
    about: messages.ownEvictions,
    body: (_, language) => [
      'rows=$(store_rows "$1") && shift || return',
      `for store in $(echo "$rows" | awk '$1 == "wave" && $5 { print $7 }'); do`,
      `  if [ -e ${evictionNote} ]; then "$@" "evict-leader-scheduler-\${store%%-*}" || return`,
      `  else echo "${translate(messages.notOurs, language)} \${store%%-*}"; fi`,
      'done',
      `for store in $(echo "$rows" | awk '$1 == "wave" { print $7 }'); do rm -f ${evictionNote}; done`,
    ],
  },
  // The new leader is the healthy member with the highest leader_priority, because that one would take over anyway.
  move_pd_leader: {
    about: messages.pdLeader,
    body: () => [
      'rows=$(member_rows "$1") || return',
      `heir=$({ echo "$rows"; pd member; } | awk '{ gsub(/[",]/, "") } $1 == "wave" { stops[$2] = 1 } $1 == "other" && $3 == "up" { stays[++count] = $2 }`,
      '  $1 == "leader:" { leads = 1 } $1 == "name:" { name = $2; if (leads) leader = name; leads = 0 } $1 == "leader_priority:" { priority[name] = $2 }',
      '  END { best = stays[1]; for (i = 2; i <= count; i++) if (priority[stays[i]] + 0 > priority[best] + 0) best = stays[i]',
      `    if (leader in stops) print best; exit leader == "" || !count }') || return`,
      'if [ -n "$heir" ]; then pd member leader transfer "$heir"; return 1; fi',
    ],
  },
  // A Region reports to PD at least once a minute (pd-heartbeat-tick-interval), so a shorter quiet time proves little.
  until_caught_up: {
    about: messages.untilCaughtUp,
    body: (_, language) => [
      'quiet=0 polls=0',
      'while [ "$polls" -lt 360 ]; do',
      '  if caught_up "$1"; then quiet=$((quiet + 1)); else quiet=0; fi',
      '  if [ "$quiet" -gt 6 ]; then return 0; fi',
      '  polls=$((polls + 1)); sleep 10',
      'done',
      `echo "${translate(messages.gaveUp, language)} until_caught_up" >&2; return 1`,
    ],
  },
};
