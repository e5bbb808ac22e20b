/** Builds the result of one runbook step by combining its texts and commands with the figures from the simulation. */

import { fillsAround } from '../../base/facts/assumed-fill';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { sanitizeLine } from '../../base/messages/sanitize';
import { printBytes, printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import { knowsFill } from '../../model/disks/account/known-fill';
import type { ChangeStep, StepEffect } from '../../model/results/proposal/change-result';
import { stopsService } from '../../model/results/service';
import { shareAt } from '../../simulator/simulation/shares';
import type { OperationProgress } from '../../simulator/simulation/stage';
import { type ClusterAccess, type Command, commandLines } from '../actions/action';
import { assumedData } from '../conditions/assumed-data';
import type { Ending } from '../simulate/ending';
import { unavailableOf } from '../simulate/leaderless';
import { bottleneckOf, trimmedLimit } from '../simulate/operations';
import type { StepDraft, WrittenStep } from './runbook';

const templates = {
  commands: tr('running the commands'),
  serves: tr('All Regions keep serving.'),
  staysOffline: tr('The step stops no node. The outage lasts until the nodes that are down are back.'),
  unavailable: tr('Up to {share} of the Regions are unavailable.'),
  stops: tr('The cluster stops while PD, TiDB or TiProxy restarts: there are too few to spare one.'),
  connections: tr('Connections to each TiDB server break once.'),
  degraded: tr('Up to {share} of the Regions are one replica short.'),
  tiflash: tr('While a TiFlash node restarts, its tables have one TiFlash replica fewer.'),
  leaders: tr('{share} of the leaders move.'),
  bytes: tr('{bytes} are copied.'),
  fill: tr('Afterwards, the fullest TiKV disk is {share} full.'),
};

/**
 * The factors that turn an estimated duration into a range. We assume that rate limits keep a real cluster from being
 * much faster than the simulation, while load can make it slower.
 */
const timeFactors = {
  simulated: { low: 0.9, mid: 1, high: 1.5 },
  commands: { low: 0.5, mid: 1, high: 3 },
} as const;

/** Returns the result of a step. `ending` is undefined if no step has anything to simulate, or if data `isOffline` already. */
export function stepResult(
  step: WrittenStep,
  ending: Ending | undefined,
  isOffline: boolean,
): Omit<Unrendered<ChangeStep>, 'n' | 'lines'> {
  const { kind, args, commands, access, destroys, before = [] } = step;
  const deletesData = step.deletesDataOf.length > 0;
  const format = (template: Template) => message(template, args);
  const simulated = ending?.operations.filter(({ operation }) => step.operations?.includes(operation)) ?? [];
  const [longest] = simulated.toSorted((a, b) => durationMs(b) - durationMs(a));
  const bottleneck = ending && longest && bottleneckOf(ending, longest);
  const effect = effectOf(step, simulated, ending, isOffline);
  const timeAssumes = ending && effect.bytesMoved > 0 && assumedData(ending.described);
  return {
    title: format(kind.title),
    commands: printedCommands(commands, access),
    // `destroys` lists what a rollback cannot restore, and is shown in both `before` and `undo`. An irreversible step
    // (`isFinal`) omits the list, because its own texts already say the same.
    before: [...kind.before.map(format), ...before, ...(kind.isFinal ? [] : destroys)],
    waitFor: format(kind.waitFor),
    minutes: minutesOf(kind.minutes, simulated, ending?.described.data.assumedFill),
    ...(timeAssumes && { timeAssumes }),
    bottleneck:
      bottleneck === undefined || kind.bottleneck !== undefined
        ? format(kind.bottleneck ?? templates.commands)
        : trimmedLimit(bottleneck),
    effect,
    ifSkipped: format(kind.ifSkipped),
    undo: paragraph([format(kind.undo), ...(kind.isFinal ? [] : destroys)]),
    destroys,
    deletesData,
    isFinal: deletesData || kind.isFinal === true,
  };
}

function durationMs({ startsMs = 0, endsMs = startsMs }: OperationProgress): number {
  return endsMs - startsMs;
}

/**
 * Returns a step's duration as a range. If the amount of data is assumed, the range also covers the plausible disk
 * fills.
 */
function minutesOf(
  commandMinutes: number,
  simulated: readonly OperationProgress[],
  assumedFill: number | undefined,
): Interval {
  const minutes = simulated.reduce((sum, one) => sum + durationMs(one), 0) / 60_000;
  const minutesAt = (end: keyof Interval) =>
    Math.ceil(
      commandMinutes * timeFactors.commands[end] +
        minutes *
          timeFactors.simulated[end] *
          (assumedFill ? fillsAround(assumedFill)[end] / assumedFill : 1),
    );
  return { low: minutesAt('low'), mid: minutesAt('mid'), high: minutesAt('high') };
}

function effectOf(
  { kind }: StepDraft,
  simulated: readonly OperationProgress[],
  ending: Ending | undefined,
  isOffline: boolean,
): Unrendered<StepEffect> {
  const [fromMs = 0, toMs = 0] = [simulated[0]?.startsMs, simulated.at(-1)?.endsMs];
  const during = <T extends { readonly tMs: number }>(points: readonly T[] = []) =>
    points.filter(({ tMs }) => tMs >= fromMs && tMs < toMs);
  const periods = during(ending?.stage.periods);
  const unavailableCurve = ending === undefined ? [] : unavailableOf(ending);
  const sum = (figure: (one: OperationProgress) => number) =>
    simulated.reduce((total, one) => total + figure(one), 0);
  const { regions = [] } = ending?.stage.world ?? {};
  const bytesMoved = sum(({ moves }) => ending?.stage.world.bytesOf(moves) ?? 0);
  const figures = {
    // Regions without a quorum always count as unavailable. Regions that are electing a leader count only if the step
    // restarts nodes. In any other step, an election is due to a store that died earlier.
    unavailable: !simulated.some(({ operation }) => operation.what === 'restart')
      ? Math.max(0, ...periods.map(({ noQuorum }) => noQuorum))
      : Math.max(shareAt(unavailableCurve, fromMs), ...during(unavailableCurve).map(({ share }) => share)),
    degraded: Math.max(0, ...periods.map(({ degraded }) => degraded)),
    leadersMoved: Math.min(1, sum(({ leaders }) => leaders) / Math.max(1, regions.length)),
    bytesMoved,
    fill:
      bytesMoved > 0 && ending !== undefined && knowsFill(ending) ? (simulated.at(-1)?.fill ?? null) : null,
  };
  const stops = periods.some(({ service }) => stopsService(service));
  const restarted = simulated.flatMap(({ operation }) => operation.nodes);
  const restartsOnlyTiflash = restarted.length > 0 && restarted.every(({ role }) => role === 'tiflash');
  // Each sentence is printed if its value is true or above 0.
  const sentences: readonly (readonly [Template | undefined, number | boolean | null])[] = [
    [templates.stops, stops],
    [templates.staysOffline, isOffline],
    [templates.serves, !isOffline && !stops && !kind.stopsCluster && figures.unavailable === 0],
    [templates.unavailable, figures.unavailable],
    [kind.effect, true],
    [templates.connections, restarted.some(({ role }) => role === 'tidb')],
    [restartsOnlyTiflash ? templates.tiflash : templates.degraded, figures.degraded],
    [templates.leaders, figures.leadersMoved],
    [templates.bytes, bytesMoved > 0],
    [templates.fill, figures.fill],
  ];
  const messages = sentences.flatMap(([template, value]): Message[] =>
    template === undefined || !value
      ? []
      : [message(template, { share: printShare(Number(value)), bytes: printBytes(bytesMoved) })],
  );
  return { ...figures, stopsService: stops || kind.stopsCluster === true, sentence: paragraph(messages) };
}

/** Returns the command lines without the control characters that names from files may contain. */
export function printedCommands(commands: readonly Command[], access: ClusterAccess): string[] {
  return commandLines(commands, access).map((command) => command.split('\n').map(sanitizeLine).join('\n'));
}
