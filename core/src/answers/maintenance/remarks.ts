/** Lists what `maintenance` says in words: its reason, the actions, and further problems. */

import { groupBy } from '../../base/collections/maps';
import { spareMembers } from '../../base/facts/majority';
import { roleName } from '../../base/facts/roles';
import { type Message, message, tr, wordingKey } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import type { Node } from '../../model/description/nodes';
import type { Remark } from '../../model/results/statements/remark';
import { planPath } from '../../workspace/plans';
import { provisoOf } from '../conditions/breaches';
import { busiestLinkWords } from '../conditions/busy-link';
import { unknownLocation } from '../survive/unknown-location';
import { domainOfStop, levelOfWaves, type MaintenanceFacts } from './findings';
import { handoverSentence } from './handover';
import { consequenceOf, cureOf, harmOf } from './harm';
import { storesOf } from './machines';
import { decidingStops, machinesName, type StopTrouble, troublesOf } from './outcome';
import { overviewId, overviewOf } from './overview';
import type { Precautions } from './work';

const messages = {
  byDomain: tr('Stop one {level:term} at a time.'),
  keeps: tr('Every Region keeps at least {left} of its {count} replicas.'),
  keepsMajority: tr('Every Region keeps a majority of its replicas.'),
  noStore: tr('No TiKV stops, and enough other nodes stay up.'),
  doubt: tr('That is because {why}.'),
  onlyIf: tr('That is safe only if {condition}.'),
  wavesAreSafe: tr('Stopping them in {count} waves is safe in any case.'),
  notYet: tr('Do not stop {names} yet.'),
  locate: tr('Give the zone of each machine under `hosts` in {file}, and ask again.'),
  alsoDoubt: tr('It is unknown whether that is safe, because {why}.'),
  onlyWave: tr('For now, you can stop only the machines in the table.'),
  onlyWaves: tr('For now, you can stop only the machines in the table, one wave at a time.'),
  unprovedWaves: tr('The table leaves out the machines that certainly cannot stop.'),
  blocked: tr('You cannot safely stop any of these, not even alone: {names}.'),
  blockedOne: tr('You cannot safely stop {what} even alone.'),
  cpu: tr('{role}’s CPU use rises from {before} to {at} in the busiest wave.'),
  onlyCpu: tr('{role}’s CPU use rises from {before} to {at} during the stop.'),
  guessedCpu: tr('The best guess is that {role}’s CPU use is {before} now, and {at} during the stop.'),
  split: tr('Waves {one} and {other} must not stop at the same time.'),
  splitByDoubt: tr('Waves {one} and {other} stay apart, because {why}.'),
  lowerLoad: tr('To lower that load, stop them in {count} waves instead.'),
  askPd: tr(
    'Add the saved output of `pd-ctl store` and `pd-ctl region`<cli>, or ask again with `--pd URL`</cli>. The real Regions then decide.',
  ),
  down: tr('The waves leave out what is down already: {names}.'),
  onlyPods: tr(
    'No file shows on which Nodes the Pods run. So this answer covers only restarts of Pods, and does not tell whether you can drain a Node.',
  ),
  guessedPods: tr('The Pods in these waves are only assumed to run there.'),
  placeholders: tr(
    'TiDB Operator 2 generates the names of Pods, so any Pod name in this answer is a placeholder.',
  ),
  alsoTogether: tr('There is another reason not to stop them together.'),
  unlocated: tr('The waves leave out {names}, because no file gives their location.'),
};

/** A CPU that stays below this use is no news. */
const notableCpu = 0.5;

type Row = Unrendered<Remark>;

function rows(head: Omit<Remark, 'text' | 'fact'>, ...texts: (Message | false | undefined)[]): Row[] {
  return texts.flatMap((text) => (text ? { ...head, text } : []));
}

export function maintenanceRemarks(findings: MaintenanceFacts, precautions: Precautions): Row[] {
  const { judge, together, waves, doubt, kind } = findings;
  const [first] = troublesOf(decidingStops(findings));
  const worst = doubt && first?.breach.status !== 'failed' ? undefined : first;
  const todo = (id: string, text: Message | false) =>
    rows({ id, topic: `step:${id}`, part: 'todo', rank: 'vital' }, text);
  // Nobody is told to begin while the answer is open.
  const isOpen = worst ? worst.breach.status === 'unknown' : doubt !== undefined;
  // Waves that spare a link need no more bandwidth, even if all parts together overload it.
  const stops = findings.blocked.length > 0 ? [...decidingStops(findings), ...waves] : waves;
  const needsRegions =
    kind !== 'pod' &&
    !judge.models[0].copysets &&
    (worst ? worst.breach.what === 'quorums' && worst.breach.status === 'unknown' : doubt?.what === 'states');
  return [
    ...reasonRemarks(findings, worst),
    ...splitRemarks(findings),
    ...cpuRemarks(findings, worst),
    ...rows(
      { id: 'handover', topic: 'leaders', part: 'why' },
      handoverSentence(judge.described, storesOf(waves.flatMap(({ machines }) => machines))),
    ),
    ...blockedRemarks(findings, worst),
    ...todo(
      'locate',
      isOpen &&
        !judge.described.isKubernetes &&
        unlocatedNodes(findings).length > 0 &&
        message(messages.locate, { file: planPath(judge.described.path) }),
    ),
    ...todo('widen-link', busiestLinkWords(stops.map(({ after }) => after.loss))?.cure ?? false),
    ...todo('ask-pd', needsRegions && message(messages.askPd)),
    ...todo(
      'lower-load',
      together?.status === 'warning' &&
        waves.length > 1 &&
        message(messages.lowerLoad, { count: waves.length }),
    ),
    ...overviewOf(waves, precautions).flatMap((text, index) =>
      rows(
        {
          id: overviewId,
          topic: `step:overview-${index}`,
          part: 'todo',
          rank: isOpen && !avoidsDoubt(findings) ? 'detail' : 'vital',
        },
        text,
      ),
    ),
    ...problemRemarks(findings, worst),
    ...rows(
      { id: 'only-pods', topic: 'pods:only', part: 'assumed', rank: 'vital' },
      kind === 'pod' &&
        paragraph([
          message(messages.onlyPods),
          ...(judge.described.kind === 'operator-v2' ? [message(messages.placeholders)] : []),
        ]),
      doubt?.what === 'zones' && together && waves.length > 0 && message(messages.guessedPods),
    ),
  ];
}

function reasonRemarks(findings: MaintenanceFacts, worst: StopTrouble | undefined): Row[] {
  const { judge, blocked, waves, doubt } = findings;
  const reason = (topic: Remark['topic'], text: Message | false | undefined) =>
    rows({ id: 'reason', topic, part: 'reason', rank: 'vital' }, text);
  if (worst === undefined && doubt) return reason(doubt.what, message(messages.doubt, { why: doubt.why }));
  if (worst?.breach.status === 'unknown') {
    const condition = worst.breach.what === 'quorums' && provisoOf(worst.breach, worst.stop.after.loss);
    const doubted = condition
      ? message(messages.onlyIf, { condition })
      : message(messages.doubt, { why: doubtClause(findings, worst) });
    return [
      ...reason(worst.breach.what, doubted),
      ...reason('count', avoidsDoubt(findings) && message(messages.wavesAreSafe, { count: waves.length })),
    ];
  }
  if (worst && findings.already)
    return reason(worst.breach.what, harmOf(judge, worst.stop, findings.already, 'always'));
  if (worst?.breach.status === 'failed')
    return [
      ...reason(worst.breach.what, harmOf(judge, worst.stop, worst.breach)),
      ...reason('count', blocked.length > 0 && waves.length > 0 && whatMayStop(findings)),
    ];
  if (waves.length === 0) return [];
  const level = levelOfWaves(waves.map((wave) => domainOfStop(judge, wave)));
  const safe = paragraph([
    ...(level ? [message(messages.byDomain, { level })] : []),
    quorumSentence(findings),
  ]);
  // The headline has the warning, and a guess has its own sentence.
  const consequence = worst && !worst.breach.guess && consequenceOf(worst.stop, worst.breach);
  return [...(consequence ? reason(worst.breach.what, consequence) : []), ...reason('quorums', safe)];
}

/** Says what the waves are for, if some machines cannot stop even alone. */
function whatMayStop({ waves, doubt }: MaintenanceFacts): Message {
  if (doubt || waves.some(({ status }) => status === 'unknown')) return message(messages.unprovedWaves);
  return message(waves.length === 1 ? messages.onlyWave : messages.onlyWaves);
}

/** Returns true if the waves cover all named parts, and need nothing that is unknown. */
function avoidsDoubt(findings: MaintenanceFacts): boolean {
  const { together, waves, doubt } = findings;
  return (
    together !== undefined &&
    !doubt &&
    unlocatedNodes(findings).length === 0 &&
    waves.every(({ status }) => status !== 'unknown')
  );
}

/** Returns the nodes that may be in a named zone. */
function unlocatedNodes({ named }: MaintenanceFacts): Node[] {
  const stopped = new Set(named.flatMap(({ nodes }) => nodes));
  return named.flatMap(({ possibleNodes }) => possibleNodes.filter((node) => !stopped.has(node)));
}

function doubtClause({ judge }: MaintenanceFacts, { breach }: StopTrouble): Message {
  const lacksPd = breach.what === 'pd' && judge.models[0].byRole.pd.length === 0;
  return lacksPd ? unknownLocation(judge.described, []) : breach.why;
}

function quorumSentence({ judge: { models }, waves }: MaintenanceFacts): Message {
  const most = waves.reduce((count, { machines }) => Math.max(count, storesOf(machines).length), 0);
  if (most === 0) return message(messages.noStore);
  const [{ placed: count, down, copysets }] = models;
  if (copysets || models.some(({ placed }) => placed !== count)) return message(messages.keepsMajority);
  return message(messages.keeps, { count, left: count - Math.min(most + down.size, spareMembers(count)) });
}

/** Says why the waves are not fewer, with a pair that a reader can check. */
function splitRemarks({ judge, split, blocked }: MaintenanceFacts): Row[] {
  const [breach] =
    split?.stop.breaches.filter(({ status, what }) => status !== 'warning' || what === 'load') ?? [];
  if (split === undefined || breach === undefined) return [];
  const [one, other] = split.waves;
  const args = { one: one + 1, other: other + 1, why: breach.why };
  return rows(
    { id: 'split', topic: 'cause:waves', part: 'why', rank: blocked.length > 0 ? 'detail' : 'main' },
    breach.status === 'unknown'
      ? message(messages.splitByDoubt, args)
      : paragraph([message(messages.split, args), harmOf(judge, split.stop, breach, 'joined')]),
  );
}

function cpuRemarks({ together, waves }: MaintenanceFacts, worst: StopTrouble | undefined): Row[] {
  const [cpu] = waves.flatMap(({ after }) => after.cpu ?? []).sort((a, b) => b.at - a.at);
  if (cpu === undefined) return [];
  const args = {
    role: roleName(cpu.role),
    before: printShare(cpu.before, 'rough'),
    at: printShare(cpu.at, 'rough'),
  };
  // Only a warning names a guess, and a measured load that warns has its figure there.
  const isWarned = waves.some(({ breaches }) => breaches.some(({ what }) => what === 'load'));
  const isNews = cpu.isGuess ? worst?.breach.guess !== undefined : !isWarned && cpu.at >= notableCpu;
  if (cpu.isGuess && !isNews) return [];
  const template = cpu.isGuess
    ? messages.guessedCpu
    : together && waves.length === 1
      ? messages.onlyCpu
      : messages.cpu;
  return rows(
    { id: 'cpu', topic: 'cpu', part: 'why', rank: isNews ? 'main' : 'detail' },
    message(template, args),
  );
}

/** Names the blocked machines, cause by cause, and says what would change that. */
function blockedRemarks(findings: MaintenanceFacts, worst: StopTrouble | undefined): Row[] {
  const { judge, named, blocked, kind, machines, already, waves } = findings;
  const explained = blocked.flatMap((stop) => {
    const [breach] = stop.breaches;
    // A link has one cure for all stops. That is a step of its own, as is the cure of an obstacle.
    const hasStep = breach?.what === 'links' || breach?.cure !== undefined;
    return breach ? { stop, breach, cure: !hasStep && cureOf(judge, stop, breach) } : [];
  });
  const groups = [
    ...groupBy(explained, ({ cure, breach }) => (cure ? wordingKey(cure) : breach.what)).values(),
  ];
  const isInHeadline =
    already !== undefined || (blocked.length === 1 && (named.length === 0 || machines.length === 1));
  return groups.flatMap((group, index) => {
    const [{ stop, breach, cure }] = group;
    const names = group.flatMap((one) => one.stop.machines.map(({ name }) => name));
    const args = { what: machinesName(names, kind), names: abbreviatedList(names, 8) };
    const which = message(names.length === 1 ? messages.blockedOne : messages.blocked, args);
    // Without named parts, the reason has the harm of the first. With them, it may have the same words.
    const own = harmOf(judge, stop, breach);
    const isSaid =
      worst !== undefined && wordingKey(own) === wordingKey(harmOf(judge, worst.stop, worst.breach));
    const harm = index > 0 || (named.length > 0 && !isSaid) ? [own] : [];
    return [
      ...rows(
        { id: 'cure', topic: `step:cure-${index}`, part: 'todo', rank: 'vital' },
        cure && waves.length > 0
          ? paragraph([message(messages.notYet, { names: abbreviatedList(names, 3) }), cure])
          : cure,
      ),
      ...rows(
        { id: 'blocked', topic: `machines:${index}`, part: 'also', rank: 'vital', status: 'failed' },
        !isInHeadline && paragraph([which, ...harm]),
      ),
    ];
  });
}

/** Names the failures of the named parts that the reason leaves out, and what the waves still cost. */
function problemRemarks(findings: MaintenanceFacts, worst: StopTrouble | undefined): Row[] {
  const { judge, together, waves, down, machines } = findings;
  const failures = troublesOf(together ? [together] : []).filter(({ breach }) => breach.status === 'failed');
  const others = [...failures, ...troublesOf(waves)].filter(
    ({ breach }) => breach.what !== worst?.breach.what || breach.status !== worst.breach.status,
  );
  const unlocated = unlocatedNodes(findings);
  const unlocatedNames = abbreviatedList([...new Set(unlocated.map(({ machineName }) => machineName))], 3);
  const companions = groupBy(
    waves.flatMap(({ after }) => after.companions),
    ({ role }) => role,
  );
  return [
    ...others.flatMap((one) => {
      const { what, status } = one.breach;
      const text =
        status === 'unknown'
          ? message(messages.alsoDoubt, { why: doubtClause(findings, one) })
          : harmOf(
              judge,
              one.stop,
              one.breach,
              status !== 'failed' && together && waves.length > 1 ? 'waves' : 'stop',
            );
      // Below the waves, the harm of stopping all at once would read as a harm of the waves.
      const isOfAll = failures.includes(one) && waves.length > 1;
      return rows(
        {
          id: 'harm',
          topic: `${what}:${status}`,
          part: 'also',
          rank: status === 'failed' ? 'main' : 'vital',
          status,
        },
        isOfAll ? paragraph([message(messages.alsoTogether), text]) : text,
      );
    }),
    ...rows(
      { id: 'unlocated', topic: 'zones:unlocated', part: 'also', rank: 'vital', status: 'unknown' },
      unlocated.length > 0 && waves.length > 0 && message(messages.unlocated, { names: unlocatedNames }),
    ),
    ...rows(
      { id: 'down', topic: 'states:down', part: 'also', rank: 'main' },
      down.length > 0 && machines.length > 0 && message(messages.down, { names: abbreviatedList(down, 3) }),
    ),
    ...[...companions].flatMap(([role, [{ sentence }]]): Row[] =>
      role === 'ticdc' ? [] : [{ id: 'companion', topic: `nodes:${role}`, part: 'also', text: sentence }],
    ),
  ];
}
