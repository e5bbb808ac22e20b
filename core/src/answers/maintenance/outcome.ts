/** Builds the verdict of `maintenance`. With named parts it judges them all at once, and otherwise the worst wave. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { MachineKind } from '../../model/results/maintenance-result';
import { partLevel, partName } from '../../model/results/names';
import type { ConditionName } from '../../model/results/outcome';
import { type Check, type UnrenderedOutcome, verdictOf } from '../../model/results/verdict';
import { guessNoteOf } from '../conditions/guesses';
import { lossAssumptions, lossConditionsOf } from '../conditions/loss-checks';
import { type StopBreach, worstStatusFirst } from '../conditions/stop-breaches';
import type { MaintenanceFacts } from './findings';
import type { StopObstacle } from './obstacles/obstacle';
import type { JudgedStop } from './stops';

/** Names a number of machines of each kind. */
export const machineCounts: Readonly<Record<MachineKind, Template>> = {
  machine: tr('{count} machines'),
  node: tr('{count} Nodes'),
  pod: tr('{count} Pods'),
};

const single: Readonly<Record<MachineKind, Template>> = {
  machine: tr('machine {name}'),
  node: tr('Node {name}'),
  pod: tr('Pod {name}'),
};

const messages = {
  these: tr('these {machines}'),
  all: tr('You can restart all {machines} in {count} waves'),
  running: tr('You can restart the {machines} that are up in {count} waves'),
  allShort: tr('You can restart everything in {count} waves'),
  safe: tr('You can stop {what} for {time}'),
  safeTogether: tr('You can stop {what} together for {time}'),
  safeShort: tr('You can stop {what}'),
  but: tr('{headline}, but {why}'),
  butShort: tr('You can go ahead, but {why}'),
  downAlready: tr('Nothing is left to stop, because {what} is down already'),
  inTurn: tr('Do not stop {what} together. Stop them one after the other'),
  inWaves: tr('Do not stop {what} at once. Use {count} waves'),
  notNow: tr('Do not stop {what} now'),
  nothing: tr('Stop nothing now'),
  blocked: tr('You cannot safely stop {what}'),
  severalBlocked: tr('You cannot safely stop {count} of the {machines}, not even one at a time'),
  unknown: tr('Cannot tell whether you can stop {what}'),
  unknownTogether: tr('Cannot tell whether you can stop {what} together'),
  unknownWaves: tr('Cannot tell whether every wave is safe'),
};

/** Returns a count with its noun, such as `3 Pods`, or the name of an only machine. */
export function machinesName(names: readonly string[], kind: MachineKind): Message {
  return names.length === 1
    ? message(single[kind], { name: names.join() })
    : message(machineCounts[kind], { count: names.length });
}

/** A breach, with the stop that causes it. */
export interface StopTrouble {
  readonly stop: JudgedStop;
  readonly breach: StopObstacle;
}

/** Returns the stops that decide the mark. */
export function decidingStops({ together, waves, blocked }: MaintenanceFacts): readonly JudgedStop[] {
  return together ? [together] : [...blocked, ...waves];
}

/** Returns the worst breach of each condition, the worst first. */
export function troublesOf(stops: readonly JudgedStop[]): StopTrouble[] {
  const loadOf = ({ stop: { after }, breach: { what } }: StopTrouble) =>
    (what === 'load' ? after.loss.load.busy[0]?.at : what === 'links' ? after.loss.link?.use : 0) ?? 0;
  const all = stops
    .flatMap((stop) => stop.breaches.map((breach) => ({ stop, breach })))
    .sort((a, b) => worstStatusFirst(a.breach, b.breach));
  const worst = new Map<ConditionName, StopTrouble>();
  for (const one of all) {
    const known = worst.get(one.breach.what);
    const isBusier = known?.breach.status === one.breach.status && loadOf(one) > loadOf(known);
    if (known === undefined || isBusier) worst.set(one.breach.what, one);
  }
  return [...worst.values()];
}

export function maintenanceOutcome(findings: MaintenanceFacts): UnrenderedOutcome {
  const headlines = headlinesOf(findings);
  const checks = stopChecks(findings, decidingStops(findings), (status, why) =>
    status === 'warning' ? withWarning(headlines.safe, why) : headlines[status],
  );
  return verdictOf(checks, headlines.safe);
}

/** Returns the conditions of a verdict on these stops. `headlinesFor` words a breach, whose reason is the clause `why`. */
export function stopChecks(
  { judge: { described }, doubt, kind }: Pick<MaintenanceFacts, 'judge' | 'doubt' | 'kind'>,
  stops: readonly JudgedStop[],
  headlinesFor: (status: StopBreach['status'], why: Message) => readonly Message[],
): Check[] {
  const troubles = troublesOf(stops);
  const losses = stops.map(({ after }) => ({ after: after.loss }));
  const holding = lossConditionsOf(described).filter((what) => what !== 'repair');
  const restsOf = (name: ConditionName) =>
    holding
      .flatMap((what) => (what === name ? lossAssumptions(described, what, losses) : []))
      // The answer covers only the Pods, wherever they run.
      .filter(({ shown }) => kind !== 'pod' || !['pods:nodes', 'zones:unnamed'].includes(shown?.topic ?? ''));
  return [
    ...(doubt
      ? [
          {
            what: doubt.what,
            trouble: { status: 'unknown', headlines: headlinesFor('unknown', doubt.why), reason: doubt.why },
          } as const,
        ]
      : []),
    ...troubles.map(({ breach: { what, status, why, guess } }) => ({
      what,
      rests: restsOf(what),
      trouble: {
        status,
        headlines: headlinesFor(status, why),
        reason: why,
        guess: guess && guessNoteOf(described, guess),
      },
    })),
    ...holding.flatMap((what) =>
      troubles.some(({ breach }) => breach.what === what) ? [] : { what, rests: restsOf(what) },
    ),
  ];
}

function withWarning(safe: readonly Message[], why: Message): Message[] {
  return [
    ...safe.map((headline) => message(messages.but, { headline, why })),
    message(messages.butShort, { why }),
  ];
}

/** Returns the headlines for each mark, the longest first. */
function headlinesOf(findings: MaintenanceFacts): Record<'safe' | 'failed' | 'unknown', Message[]> {
  const { judge, named, machines, kind, down, waves, blocked } = findings;
  const namesOf = (stops: readonly JudgedStop[]) =>
    stops.flatMap((stop) => stop.machines.map(({ name }) => name));
  const count = waves.length;
  if (named.length === 0) {
    const args = { machines: message(machineCounts[kind], { count: machines.length }), count };
    return {
      safe: [
        message(down.length > 0 ? messages.running : messages.all, args),
        message(messages.allShort, args),
      ],
      failed: [
        findings.already
          ? message(messages.nothing)
          : blocked.length === 1
            ? message(messages.blocked, { what: machinesName(namesOf(blocked), kind) })
            : message(messages.severalBlocked, {
                count: blocked.length,
                machines: message(machineCounts[kind], { count: machines.length + down.length }),
              }),
      ],
      unknown: [message(messages.unknownWaves)],
    };
  }
  const names = machines.length > 0 ? machines.map(({ name }) => name) : down;
  const [part, otherPart] = named;
  const isOnePart = part !== undefined && otherPart === undefined;
  const isMachine =
    isOnePart &&
    partLevel(part.path)?.toLowerCase() === 'machine' &&
    machines.every(({ isWhole }) => isWhole);
  const several = !isOnePart && names.length > 1;
  const what =
    isOnePart && !isMachine
      ? partName(part.path, { withLevel: true, among: judge.described.nodes })
      : several
        ? message(messages.these, { machines: machinesName(names, kind) })
        : machinesName(names, kind);
  const args = { what, count, time: printDuration(judge.forMs) };
  const isInTurn = several && waves.every((wave) => wave.machines.length === 1);
  const failed =
    blocked.length > 0 || count === 0 ? messages.notNow : isInTurn ? messages.inTurn : messages.inWaves;
  return {
    safe:
      machines.length === 0
        ? [message(messages.downAlready, args)]
        : [message(several ? messages.safeTogether : messages.safe, args), message(messages.safeShort, args)],
    failed: [message(failed, args)],
    unknown: [message(several ? messages.unknownTogether : messages.unknown, args)],
  };
}
