/** Lists what `maintenance` says in words: its reason, its further problems, and an overview of the steps. */

import { groupBy } from '../../base/collections/maps';
import { spareMembers } from '../../base/facts/majority';
import { roleName } from '../../base/facts/roles';
import { type Message, message, tr, wordingKey } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration, printShare } from '../../base/units/print';
import { isBeyond } from '../../model/capacity/usage';
import { holdsRegions } from '../../model/description/stores';
import type { Wave } from '../../model/results/maintenance-result';
import { levelWord, partLevel } from '../../model/results/names';
import { busyShare } from '../../model/results/overload';
import type { Remark } from '../../model/results/statements/remark';
import { unknownLocation } from '../survive/unknown-location';
import type { Findings } from './findings';
import { cureOf, harmOf } from './harm';
import { decidingStops, machinesName, type StopTrouble, troublesOf } from './outcome';
import type { Precautions } from './work';

const messages = {
  byDomain: tr('Stop one {level} at a time.'),
  keeps: tr('Every Region keeps at least {left} of its {count} replicas.'),
  keepsMajority: tr('Every Region keeps a majority of its replicas.'),
  noStore: tr('No TiKV stops, and enough other nodes stay up.'),
  doubt: tr('That is because {why}.'),
  others: tr('The other machines can stop in {count} waves.'),
  blocked: tr('You cannot safely stop {what} even alone: {names}.'),
  blockedOne: tr('You cannot safely stop {what} even alone.'),
  cpu: tr('{role}’s CPU use rises from {before} to {at} at most.'),
  guessedCpu: tr('{role}’s CPU use is estimated to rise from {before} to {at} at most.'),
  split: tr('The waves are small, because {role} would need more than {limit} of its CPU in larger ones.'),
  lowerLoad: tr('Stop them in {count} waves instead, to lower that load.'),
  down: tr('These are down already, and are in no wave: {names}.'),
  onlyPods: tr(
    'No file shows the Nodes of the Pods. So this answer covers only restarts of these Pods, and no drain of their Nodes.',
  ),
  unlocated: tr('The waves leave out {names}, because no file gives their location.'),
  alsoDoubt: tr('The stop may also be unsafe because {why}.'),
};

const steps = {
  raise: tr('Raise max-store-down-time from {from} to {to}, so that PD does not replace a stopped store.'),
  pause: tr('Pause TiDB Operator’s failover, so that it does not replace a stopped Pod.'),
  eachWave: tr('In each wave, move the leaders away, stop its machines, do your work, and start them again.'),
  oneWave: tr('Move the leaders away, stop the nodes, do your work, and start them again.'),
  eachPlainWave: tr('In each wave, stop its machines, do your work, and start them again.'),
  onePlainWave: tr('Stop the nodes, do your work, and start them again.'),
  stayUp: tr('Meanwhile, every other TiKV and PD must stay up.'),
  serversStayUp: tr('Meanwhile, the other nodes must stay up.'),
  catchUp: tr('Wait until the stores have caught up. Then let the leaders return, and begin the next wave.'),
  catchUpOnce: tr('Wait until the stores have caught up. Then let the leaders return.'),
  sync: tr('A wave ends only when DR auto-sync is in the state `sync` again.'),
  restore: tr('At the end, set max-store-down-time back to {from}.'),
  resume: tr('At the end, resume the failover.'),
  restoreBoth: tr('At the end, set max-store-down-time back to {from}, and resume the failover.'),
};

type Row = Unrendered<Remark>;
type WaveFigures = Pick<Wave, 'domain' | 'cpu'>;

function rows(head: Omit<Remark, 'text' | 'fact'>, ...texts: (Message | false | undefined)[]): Row[] {
  return texts.flatMap((text) => (text ? { ...head, text } : []));
}

/** The id of the remarks that sum up the steps of all waves. */
export const overviewId = 'overview';

export function maintenanceRemarks(
  findings: Findings,
  waves: readonly WaveFigures[],
  precautions: Precautions,
): Row[] {
  const { judge, named, together, down, kind } = findings;
  const [worst, ...lesser] = troublesOf(decidingStops(findings));
  const unlocated = [...new Set(named.flatMap(({ possibleNodes }) => possibleNodes))].filter(
    (node) => !named.some(({ nodes }) => nodes.includes(node)),
  );
  const companions = new Map(
    findings.waves
      .flatMap(({ after }) => after.companions)
      .flatMap(({ role, sentence }) => (role === 'ticdc' ? [] : [[role, sentence] as const])),
  );
  const isDoubtFirst = findings.doubt !== undefined && worst?.breach.status !== 'failed';
  const others = isDoubtFirst && worst ? [worst, ...lesser] : lesser;
  const needsLowerLoad = together?.status === 'warning' && waves.length > 1;
  return [
    ...reasons(findings, waves, isDoubtFirst ? undefined : worst),
    ...cpuRemarks(findings, waves),
    ...blockedRemarks(findings),
    ...rows(
      { id: 'lower-load', topic: 'step:waves', part: 'todo', rank: 'vital' },
      needsLowerLoad && message(messages.lowerLoad, { count: waves.length }),
    ),
    ...overview(findings, precautions),
    ...others.flatMap((one) =>
      rows(
        { id: 'harm', topic: one.breach.what, part: 'also', rank: 'vital', status: one.breach.status },
        // A blocked machine has its own remark.
        !findings.blocked.includes(one.stop) &&
          (one.breach.status === 'unknown'
            ? message(messages.alsoDoubt, { why: doubtClause(findings, one) })
            : harmOf(judge, one.stop, one.breach)),
      ),
    ),
    ...rows(
      { id: 'unlocated', topic: 'zones:unlocated', part: 'also', rank: 'vital', status: 'unknown' },
      unlocated.length > 0 &&
        waves.length > 0 &&
        message(messages.unlocated, {
          names: abbreviatedList([...new Set(unlocated.map(({ machineName }) => machineName))], 3),
        }),
    ),
    ...rows(
      { id: 'down', topic: 'states:down', part: 'also', rank: 'main' },
      down.length > 0 &&
        findings.machines.length > 0 &&
        message(messages.down, { names: abbreviatedList(down, 3) }),
    ),
    ...[...companions].flatMap(([role, text]): Row[] => [
      { id: 'companion', topic: `nodes:${role}`, part: 'also', text },
    ]),
    ...rows(
      { id: 'only-pods', topic: 'pods:only', part: 'assumed', rank: 'vital' },
      kind === 'pod' && message(messages.onlyPods),
    ),
  ];
}

function reasons(findings: Findings, waves: readonly WaveFigures[], worst: StopTrouble | undefined): Row[] {
  const { judge, named, blocked, doubt, machines } = findings;
  const reason = (topic: Remark['topic'], ...texts: (Message | false | undefined)[]) =>
    rows({ id: 'reason', topic, part: 'reason', rank: 'vital' }, ...texts);
  if (worst === undefined && doubt) return reason(doubt.what, message(messages.doubt, { why: doubt.why }));
  if (worst?.breach.status === 'unknown')
    return reason(worst.breach.what, message(messages.doubt, { why: doubtClause(findings, worst) }));
  if (worst?.breach.status === 'failed')
    return [
      ...reason(worst.breach.what, harmOf(judge, worst.stop, worst.breach)),
      ...reason(
        'count',
        named.length === 0 &&
          blocked.length > 0 &&
          waves.length > 0 &&
          message(messages.others, { count: waves.length }),
      ),
    ];
  if (machines.length === 0) return [];
  const domains = new Set(waves.map(({ domain }) => domain));
  const level =
    waves.length > 1 &&
    domains.size === waves.length &&
    !domains.has(undefined) &&
    partLevel(waves[0]?.domain ?? '');
  const safe = paragraph([
    ...(level ? [message(messages.byDomain, { level: levelWord(level) })] : []),
    quorumSentence(findings),
  ]);
  // The headline may have no room for the warning, and a guess has its own sentence.
  const warning = worst && !worst.breach.guess && harmOf(judge, worst.stop, worst.breach);
  return [...(warning ? reason(worst.breach.what, warning) : []), ...reason('quorums', safe)];
}

function doubtClause({ judge, named }: Findings, { breach }: StopTrouble): Message {
  const unlocated = named.flatMap(({ possibleNodes }) =>
    possibleNodes.filter(({ role }) => role === breach.what),
  );
  return unlocated.length > 0 ? unknownLocation(judge.cluster, unlocated) : breach.why;
}

function quorumSentence({ judge, waves }: Findings): Message {
  const { models } = judge;
  const storesIn = (nodes: readonly { readonly role: string }[]) =>
    nodes.filter(({ role }) => role === 'tikv').length;
  const most = waves.reduce(
    (count, { machines }) => Math.max(count, storesIn(machines.flatMap(({ nodes }) => nodes))),
    0,
  );
  if (most === 0) return message(messages.noStore);
  const [{ placed: count, down, copysets }] = models;
  if (copysets || models.some(({ placed }) => placed !== count)) return message(messages.keepsMajority);
  return message(messages.keeps, { count, left: count - Math.min(most + down.size, spareMembers(count)) });
}

function cpuRemarks({ together, waves: stops }: Findings, waves: readonly WaveFigures[]): Row[] {
  const [cpu] = waves.flatMap((wave) => wave.cpu ?? []).sort((a, b) => b.at - a.at);
  const isTold = (together ? [together] : stops).some(({ breaches }) =>
    breaches.some(({ what }) => what === 'load'),
  );
  if (cpu === undefined || together?.status === 'failed') return [];
  const args = {
    role: roleName(cpu.role),
    before: printShare(cpu.before, 'rough'),
    at: printShare(cpu.at, 'rough'),
    limit: printShare(busyShare),
  };
  const isSplit = !together && !cpu.isGuess && isBeyond(cpu.at, busyShare);
  return [
    ...rows(
      { id: 'cpu', topic: 'cpu', part: 'why', rank: isTold && !cpu.isGuess ? 'detail' : 'main' },
      message(cpu.isGuess ? messages.guessedCpu : messages.cpu, args),
    ),
    ...rows(
      { id: 'split', topic: 'cause:waves', part: 'why', rank: 'main' },
      isSplit && message(messages.split, args),
    ),
  ];
}

/** Names the blocked machines, cause by cause, and says what would change that. */
function blockedRemarks({ judge, named, blocked, kind, machines }: Findings): Row[] {
  const explained = blocked.flatMap((stop) => {
    const [breach] = stop.breaches;
    return breach ? { stop, breach, cure: cureOf(judge, stop, breach) } : [];
  });
  const groups = [...groupBy(explained, ({ cure }) => wordingKey(cure)).values()];
  return groups.flatMap((group, index) => {
    const [{ stop, breach, cure }] = group;
    const names = group.flatMap((one) => one.stop.machines.map(({ name }) => name));
    const which = message(names.length === 1 ? messages.blockedOne : messages.blocked, {
      what: machinesName(names, kind),
      names: abbreviatedList(names, 8),
    });
    const isInHeadline = blocked.length === 1 && (named.length === 0 || machines.length === 1);
    return [
      ...rows({ id: 'cure', topic: `step:cure-${index}`, part: 'todo', rank: 'vital' }, cure),
      ...rows(
        { id: 'blocked', topic: `machines:${index}`, part: 'also', rank: 'vital', status: 'failed' },
        !isInHeadline && paragraph([which, ...(index > 0 ? [harmOf(judge, stop, breach)] : [])]),
      ),
    ];
  });
}

/** Sums up the steps of all waves. */
function overview({ judge, waves }: Findings, { downTime, pausesFailover }: Precautions): Row[] {
  if (waves.length === 0) return [];
  const nodes = waves.flatMap(({ machines }) => machines.flatMap((machine) => machine.nodes));
  const isOne = waves.length === 1;
  const hasLeaders = nodes.some(({ role }) => role === 'tikv' || role === 'pd');
  const hasStores = nodes.some(holdsRegions);
  const times = {
    from: printDuration(downTime?.fromMs ?? 0),
    to: printDuration(downTime?.toMs ?? 0, 'exact'),
  };
  const stop = hasLeaders
    ? isOne
      ? steps.oneWave
      : steps.eachWave
    : isOne
      ? steps.onePlainWave
      : steps.eachPlainWave;
  const undo =
    downTime && pausesFailover
      ? steps.restoreBoth
      : downTime
        ? steps.restore
        : pausesFailover && steps.resume;
  const sentences = [
    [downTime && steps.raise, pausesFailover && steps.pause],
    [stop, hasLeaders ? steps.stayUp : steps.serversStayUp],
    [
      hasStores && (isOne ? steps.catchUpOnce : steps.catchUp),
      hasStores && judge.cluster.requests.drAutoSync && steps.sync,
    ],
    [undo],
  ].map((templates) => templates.flatMap((template) => (template ? message(template, times) : [])));
  return sentences.flatMap((texts, index) =>
    rows(
      { id: overviewId, topic: `step:overview-${index}`, part: 'todo', rank: 'vital' },
      texts.length > 0 && paragraph(texts),
    ),
  );
}
