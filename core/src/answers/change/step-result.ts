/** Builds the result of a step from its draft and from the simulation. */

import { assumedFill } from '../../base/facts/assumed-fill';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { sanitizeLine } from '../../base/messages/sanitize';
import { printBytes, printShare } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import { knowsFill } from '../../model/description/fill';
import type { ChangeStep, StepEffect } from '../../model/results/change-result';
import { stopsService } from '../../model/results/service';
import { shareAt } from '../../simulator/simulation/shares';
import type { Progress } from '../../simulator/simulation/stage';
import { type Access, type Command, commandLines } from '../actions/action';
import type { Ending } from '../simulate/ending';
import { unavailableOf } from '../simulate/leaderless';
import { bottleneckOf, trimmedLimit } from '../simulate/operations';
import type { Draft, WrittenStep } from './runbook';

const templates = {
  commands: tr('the commands themselves'),
  serves: tr('All Regions keep serving.'),
  unavailable: tr('Up to {share} of the Regions are unavailable.'),
  stops: tr('The cluster stops while PD, TiDB or TiProxy restarts: there are too few to spare one.'),
  connections: tr('Connections to each TiDB server break once.'),
  degraded: tr('Up to {share} of the Regions are one copy short.'),
  tiflash: tr('While a TiFlash node restarts, its tables have one TiFlash replica fewer.'),
  leaders: tr('{share} of the leaders move.'),
  bytes: tr('{bytes} are copied.'),
  fill: tr('The fullest TiKV disk ends at {share}.'),
};

/**
 * The ratios of real time to simulated time and to `StepKind.minutes`. We assume that limits cap the speed and that
 * load lowers it.
 */
const spread = { played: { low: 0.9, mid: 1, high: 1.5 }, commands: { low: 0.5, mid: 1, high: 3 } } as const;

/** Returns the result of a step. `ending` is undefined if no step has anything to simulate. */
export function stepResult(
  draft: WrittenStep,
  ending: Ending | undefined,
): Omit<Unrendered<ChangeStep>, 'n' | 'lines'> {
  const { kind, args, commands, access, destroys, deletesData, before = [] } = draft;
  const format = (template: Template) => message(template, args);
  const played = ending?.operations.filter(({ operation }) => draft.operations?.includes(operation)) ?? [];
  const [longest] = played.toSorted((a, b) => durationMs(b) - durationMs(a));
  const limit = ending && longest && bottleneckOf(ending, longest);
  return {
    title: format(kind.title),
    commands: printedCommands(commands, access),
    before: [...kind.before.map(format), ...before, ...(kind.isFinal ? [] : destroys)],
    waitFor: format(kind.waitFor),
    minutes: minutesOf(kind.minutes, played, ending?.cluster.data.isAssumed === true),
    bottleneck:
      limit === undefined || kind.bottleneck !== undefined
        ? format(kind.bottleneck ?? templates.commands)
        : trimmedLimit(limit),
    effect: effectOf(draft, played, ending),
    ifSkipped: format(kind.ifSkipped),
    undo: paragraph([format(kind.undo), ...(kind.isFinal ? [] : destroys)]),
    destroys,
    deletesData,
    isFinal: deletesData || kind.isFinal === true,
  };
}

function durationMs({ startsMs = 0, endsMs = startsMs }: Progress): number {
  return endsMs - startsMs;
}

function minutesOf(forCommands: number, played: readonly Progress[], isDataAssumed: boolean): Interval {
  const minutes = played.reduce((sum, one) => sum + durationMs(one), 0) / 60_000;
  const at = (end: keyof Interval) =>
    Math.ceil(
      forCommands * spread.commands[end] +
        minutes * spread.played[end] * (isDataAssumed ? assumedFill[end] / assumedFill.mid : 1),
    );
  return { low: at('low'), mid: at('mid'), high: at('high') };
}

function effectOf(
  { kind }: Draft,
  played: readonly Progress[],
  ending: Ending | undefined,
): Unrendered<StepEffect> {
  const [fromMs = 0, toMs = 0] = [played[0]?.startsMs, played.at(-1)?.endsMs];
  const during = <T extends { readonly tMs: number }>(points: readonly T[] = []) =>
    points.filter(({ tMs }) => tMs >= fromMs && tMs < toMs);
  const periods = during(ending?.stage.periods);
  const curve = ending === undefined ? [] : unavailableOf(ending);
  const sum = (figure: (one: Progress) => number) => played.reduce((all, one) => all + figure(one), 0);
  const { regions = [] } = ending?.stage.world ?? {};
  const bytesMoved = sum(({ moves }) => ending?.stage.world.bytesOf(moves) ?? 0);
  const figures = {
    // Without a restart, elections come from a store that died earlier, so they do not count against the step.
    unavailable: !played.some(({ operation }) => operation.what === 'restart')
      ? Math.max(0, ...periods.map(({ noQuorum }) => noQuorum))
      : Math.max(shareAt(curve, fromMs), ...during(curve).map(({ share }) => share)),
    degraded: Math.max(0, ...periods.map(({ degraded }) => degraded)),
    leadersMoved: Math.min(1, sum(({ leaders }) => leaders) / Math.max(1, regions.length)),
    bytesMoved,
    fill: bytesMoved > 0 && ending !== undefined && knowsFill(ending) ? (played.at(-1)?.fill ?? null) : null,
  };
  const stops = periods.some(({ service }) => stopsService(service));
  const restarted = played.flatMap(({ operation }) => operation.nodes);
  const isOfTiflash = restarted.length > 0 && restarted.every(({ role }) => role === 'tiflash');
  const note: readonly (readonly [Template | undefined, number | boolean | null])[] = [
    [templates.stops, stops],
    [templates.serves, !stops && !kind.stopsCluster && figures.unavailable === 0],
    [templates.unavailable, figures.unavailable],
    [kind.effect, true],
    [templates.connections, restarted.some(({ role }) => role === 'tidb')],
    [isOfTiflash ? templates.tiflash : templates.degraded, figures.degraded],
    [templates.leaders, figures.leadersMoved],
    [templates.bytes, bytesMoved > 0],
    [templates.fill, figures.fill],
  ];
  const messages = note.flatMap(([template, value]): Message[] =>
    template === undefined || !value
      ? []
      : [message(template, { share: printShare(Number(value)), bytes: printBytes(bytesMoved) })],
  );
  return { ...figures, stopsService: stops || kind.stopsCluster === true, sentence: paragraph(messages) };
}

/** Returns the command lines without the control characters that names from files may contain. */
export function printedCommands(commands: readonly Command[], access: Access): string[] {
  return commandLines(commands, access).map((command) => command.split('\n').map(sanitizeLine).join('\n'));
}
