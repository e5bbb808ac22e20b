/** Says in a few words what an edit does to a cluster. The figures and their words are those of `compare`. */

import { advisedShapes } from '../../base/facts/hardware';
import { formatIn, type Language, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { printBytes } from '../../base/units/print';
import { quickErrorsOf } from '../../check/analyse';
import { levelWord } from '../../model/results/names';
import { statusMarks } from '../../model/results/outcome';
import { addedCostText } from '../../model/results/proposal/added-cost';
import type { OptionDifference } from '../../model/results/proposal/compare-result';
import { assumesDisks } from '../../model/results/proposal/room-text';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import { proposalFor } from '../open-proposal';
import { differencesOf } from './differences';
import { underBothGoals, withGoalOf } from './one-goal';
import { type OptionFigures, quickFiguresOf } from './option';

const messages = {
  noMore: tr('holds no more data'),
  one: tr('If one {level} fails: {effect}. Before: {before}.'),
  two: tr('If two {level}s fail: {effect}. Before: {before}.'),
  noLevel: tr('the files name no {level}'),
  assumed: tr('A TiKV whose disk no file gives is assumed to have {size}.'),
  cost: tr('The bill changes by {cost}.'),
};

export interface EditEffect {
  /** The first gain and the first drawback, such as `also survives any one zone · ▲ costs 50 % more`. */
  readonly label: string;
  /** Sentences that say why. */
  readonly reasons: readonly string[];
}

/**
 * Returns what the `edited` cluster gains and loses in survival, room for data and cost. Returns undefined if that is
 * nothing, or if it has a new error. `edited` must have no dumps. The figures of `today` are cached.
 */
export function* editEffect(
  today: OpenedCluster,
  edited: OpenedCluster,
  language: Language,
): Steps<EditEffect | undefined> {
  if (hasNewError(today, edited)) return undefined;
  yield;
  const proposal = proposalFor(today, edited);
  const option = proposal.ok ? proposal.result : edited;
  const before = yield* quickFiguresOf(withGoalOf(option, today), { language });
  const after = yield* quickFiguresOf(option, { language });
  const { gains, drawbacks } = yield* underBothGoals(
    differencesOf(before, after, language),
    [today, option],
    (opened) => quickFiguresOf(opened, { language }),
    language,
  );
  const [gain, drawback] = [gains, drawbacks].map((list) => list.find(({ what }) => what !== 'component'));
  const noMore: OptionDifference | false = drawback?.what !== 'capacity' &&
    addsNoRoom(before, after) && { what: 'capacity', text: formatIn(language)(messages.noMore) };
  const shown = [gain, noMore, drawback].flatMap((one) => one || []);
  if (shown.length === 0) return undefined;
  return {
    label: shown
      .map((one) => (one === drawback ? `${statusMarks.warning} ${one.text}` : one.text))
      .join(' · '),
    reasons: [...new Set(shown.map(({ what }) => what))].flatMap((what) =>
      reasonsFor(what, before, after, language),
    ),
  };
}

function hasNewError(today: OpenedCluster, edited: OpenedCluster): boolean {
  const countIn = ({ cluster, workspace }: OpenedCluster, code: string) =>
    quickErrorsOf(cluster, workspace).filter((error) => error.code === code).length;
  return quickErrorsOf(edited.cluster, edited.workspace).some(
    ({ code }) => countIn(edited, code) > countIn(today, code),
  );
}

/** Returns true if stores were added, and the room has grown by less than a tenth of their share. */
function addsNoRoom(before: OptionFigures, after: OptionFigures): boolean {
  const storesOf = ({ nodes }: OptionFigures) =>
    nodes.find(({ component }) => component === 'tikv')?.count ?? 0;
  const addedShare = storesOf(after) / storesOf(before) - 1;
  const [was, is] = [before.holds?.data?.mid, after.holds?.data?.mid];
  return (
    addedShare > 0 && was !== undefined && is !== undefined && is / was - 1 < Math.min(1, addedShare) / 10
  );
}

function reasonsFor(
  what: OptionDifference['what'],
  before: OptionFigures,
  after: OptionFigures,
  language: Language,
): string[] {
  const format = formatIn(language);
  if (what === 'survival') return changedLosses(before, after, language);
  if (what === 'cost') return [format(messages.cost, { cost: addedCostText(before, after, language) ?? 0 })];
  const isAssumed = [before, after].some(({ holds }) => holds && assumesDisks(holds));
  const size = printBytes(advisedShapes.physical.tikv.diskBytes);
  return [after.holds?.limit ?? [], isAssumed ? format(messages.assumed, { size }) : []].flat();
}

/** Returns a sentence for each row of the comparison's table whose mark has changed. */
function changedLosses(before: OptionFigures, after: OptionFigures, language: Language): string[] {
  const format = formatIn(language);
  const sentences = [...after.losses, ...before.losses].flatMap(({ level: name, count }) => {
    const [was, is] = [before, after].map(({ losses }) =>
      losses.find((loss) => loss.level === name && loss.count === count),
    );
    if (was?.status === is?.status && was?.likely === is?.likely) return [];
    const level = levelWord(name);
    const none = format(messages.noLevel, { level });
    return format(count === 1 ? messages.one : messages.two, {
      level,
      effect: is?.effect ?? none,
      before: was?.effect ?? none,
    });
  });
  return [...new Set(sentences)];
}
