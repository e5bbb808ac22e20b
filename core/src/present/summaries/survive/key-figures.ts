/** Gives the large figures of `survive`: what the loss of one domain does on each level, and how long it disturbs. */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { printDuration, printShare } from '../../../base/units/print';
import type { WorstFailure } from '../../../model/results/level-summary';
import { hasUnreadFile, type OutcomeStatus } from '../../../model/results/outcome';
import type { UsualDowntime } from '../../../model/results/report';
import type { FailureResult, SurviveResult } from '../../../model/results/results';
import { type FailureState, recoveryOf, serviceBreach } from '../../../model/results/state';
import type { KeyFigure } from '../../key-figure';
import type { LevelFailures } from './level';

const messages = {
  survives: tr('Survives the loss of'),
  any: tr('Any {level}'),
  notLarger: tr('but not every {level}'),
  largerUnknown: tr('unknown for a {level}'),
  withDowntime: tr('with {time} of downtime'),
  guessed: tr('zones are guessed'),
  downPeers: tr('some replicas are down'),
  unplaced: tr('locations are not given'),
  unread: tr('a file was not read'),
  downtime: tr('Downtime'),
  ifFails: tr('if a {level} fails'),
  one: tr('If a {level} fails'),
  two: tr('If two {level}s fail'),
  worst: tr('in the worst case'),
  yearly: tr('Outage a year'),
  mean: tr('on average'),
  offline: tr('offline'),
  lost: tr('lost'),
  ofData: tr('of the data, at worst'),
  rebuilt: tr('PD repairs the loss'),
  missing: tr('no complete repair'),
  noRoom: tr('no room to finish the repair'),
};

const stateWords: Readonly<Record<FailureState, Template>> = {
  ok: tr('Stays up'),
  warning: tr('Stays up'),
  unknown: tr('Unknown'),
  overload: tr('Overloaded'),
  partial: tr('Partly down'),
  outage: tr('Outage'),
  loss: tr('Data lost'),
};

/** Returns a figure for the finest level and one for the coarsest, then the downtime, and a year or a pair of losses. */
export function surviveKeyFigures(
  result: SurviveResult,
  levels: readonly LevelFailures[],
  downtime: UsualDowntime | undefined,
): KeyFigure[] {
  const [finest] = levels;
  const outageMs = result.yearly?.outageMs ?? undefined;
  // A loss that the cluster need not survive is no trouble, so it has no colour.
  const isTrouble = result.outcome.status === 'failed';
  const ofLevel = (
    label: Template,
    { name }: LevelFailures,
    worst: WorstFailure | undefined,
    counts: boolean,
  ) =>
    worst &&
    lossFigure(
      `${label === messages.one ? 'one' : 'two'}-${name}`,
      message(label, { level: name }),
      worst,
      result,
      counts,
    );
  const figures = [
    ...[...new Set([finest, levels.at(-1)])].map(
      (level) => level && ofLevel(messages.one, level, level.one, isTrouble),
    ),
    downtime && downtimeFigure(downtime),
    outageMs === undefined
      ? finest?.one?.bad === 0 && ofLevel(messages.two, finest, finest.two, false)
      : {
          id: 'year',
          label: message(messages.yearly),
          value: printDuration(outageMs),
          note: message(messages.mean),
        },
  ];
  return figures.flatMap((figure) => figure || []);
}

/** Returns the coarsest level of which the cluster survives any one loss, or else the effect of the smallest fatal loss. */
export function survivalFigure(
  result: SurviveResult,
  levels: readonly LevelFailures[],
  downtime: UsualDowntime | undefined,
): KeyFigure | undefined {
  const survived = survivedLevel(levels);
  const next = levels[survived === undefined ? 0 : levels.indexOf(survived) + 1];
  const figure = { id: 'survival', label: message(messages.survives) };
  const isFatal = next?.one !== undefined && markOfLoss(next.one.example) === 'failed';
  // A fatal loss is the news, unless the cluster need not survive it.
  if (next?.one && isFatal && (survived === undefined || result.outcome.status === 'failed'))
    return lossFigure(figure.id, message(messages.one, { level: next.name }), next.one, result, true);
  if (hasUnreadFile(result))
    return { ...figure, value: message(stateWords.unknown), note: message(messages.unread) };
  if (result.outcome.decidedBy === 'down-peers')
    return { ...figure, value: message(stateWords.unknown), note: message(messages.downPeers) };
  if (survived === undefined)
    return (
      next && {
        ...figure,
        value: message(stateWords.unknown),
        note: message(messages.unplaced),
        assumedKeys: ['hosts'],
      }
    );
  const value = message(messages.any, { level: survived.name });
  if (next !== undefined)
    return {
      ...figure,
      value,
      note: message(isFatal ? messages.notLarger : messages.largerUnknown, { level: next.name }),
    };
  if (survived.one?.state === 'unknown') return { ...figure, value, note: message(messages.guessed) };
  const note = downtime && message(messages.withDowntime, { time: printDuration(downtime.ms) });
  // Only a ✓ is green.
  return { ...figure, value, note, status: result.outcome.status === 'ok' ? 'ok' : undefined };
}

/** Returns the coarsest level up to which every single loss is survived, if need be by the zones of the subnets. */
export function survivedLevel(levels: readonly LevelFailures[]): LevelFailures | undefined {
  const firstOther = levels.findIndex(
    ({ one }) => one === undefined || !['ok', 'warning'].includes(markOfLoss(one.example)),
  );
  return firstOther < 0 ? levels.at(-1) : levels[firstOther - 1];
}

function downtimeFigure({ ms, level }: UsualDowntime): KeyFigure {
  return {
    id: 'downtime',
    label: message(messages.downtime),
    value: printDuration(ms),
    note: message(messages.ifFails, { level }),
  };
}

/** Returns the mark of a loss. A guess proves no failure, so a loss that is fatal only by the subnets stays unknown. */
export function markOfLoss(failure: FailureResult): OutcomeStatus {
  const status = serviceBreach(failure)?.status ?? 'ok';
  const isLikelyUp = failure.likely !== undefined && failure.likely[0]?.status !== 'failed';
  return status === 'unknown' && isLikelyUp ? 'ok' : status;
}

function lossFigure(
  id: string,
  label: Message,
  { state, example, bad, count }: WorstFailure,
  result: SurviveResult,
  isTrouble: boolean,
): KeyFigure {
  const mark = markOfLoss(example);
  const figure = { id, label, value: message(stateWords[state]) };
  if (mark === 'unknown') return { ...figure, note: message(messages.unplaced), assumedKeys: ['hosts'] };
  if (mark === 'failed') {
    const status = isTrouble ? mark : undefined;
    const share = state === 'loss' ? example.lost : state === 'partial' ? example.unavailable : 0;
    if (share === 0) return { ...figure, status, note: bad < count ? message(messages.worst) : undefined };
    const suffix = message(state === 'loss' ? messages.lost : messages.offline);
    return { ...figure, status, value: printShare(share), suffix, note: message(messages.ofData) };
  }
  if (hasUnreadFile(result))
    return { ...figure, value: message(stateWords.unknown), note: message(messages.unread) };
  if (state === 'unknown')
    return { ...figure, value: message(stateWords.ok), note: message(messages.guessed) };
  const recovery = recoveryOf(example);
  const lacksRoom =
    example.healing.lacking !== undefined || example.breaches.some(({ cause }) => cause === 'no-room');
  const missing = lacksRoom ? messages.noRoom : messages.missing;
  const repair = recovery === 'back' ? messages.rebuilt : recovery === 'missing' ? missing : undefined;
  const isRepairTroubled = example.breaches.some(
    ({ what, status }) => what === 'repair' && status !== 'unknown',
  );
  return { ...figure, note: repair && message(repair), status: isRepairTroubled ? 'warning' : mark };
}
