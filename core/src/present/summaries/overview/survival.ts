/** Says in a few words which loss a cluster survives, for its row among all clusters. */

import { formatIn, type Language, type Template, tr } from '../../../base/messages/message';
import { hasUnreadFile, markOf, type OutcomeStatus } from '../../../model/results/outcome';
import type { ClusterRow } from '../../../model/results/overview/overview-result';
import type { SurviveResult } from '../../../model/results/results';
import { serviceBreach } from '../../../model/results/state';
import { levelsOf } from '../survive';
import { markOfLoss, survivedLevel } from '../survive/key-figures';

const messages = {
  any: tr('any {level}'),
  probably: tr('probably any {level}'),
  notEven: tr('not even a {level}'),
  not: tr('not every {level}'),
  down: tr('down now'),
  refused: tr('cannot be deployed'),
  unknown: tr('unknown'),
};

/** Returns the widest level whose loss is known to keep the service up, and the cell that a table shows for it. */
export function survivalOf(
  result: SurviveResult,
  language: Language,
): Pick<ClusterRow, 'survives' | 'survival'> {
  const levels = levelsOf(result);
  const cell = (status: OutcomeStatus, template: Template, level = '') => ({
    status,
    text: formatIn(language)(template, { level }),
  });
  const { now, outcome } = result;
  if (now && outcome.status === 'failed') return { survives: null, survival: cell('failed', messages.down) };
  // A patch that is not applied may change every figure.
  if (outcome.decidedBy === 'patches') return { survives: null, survival: cell('unknown', messages.unknown) };
  const likely = survivedLevel(levels);
  const survived = likely ? levels.slice(0, levels.indexOf(likely) + 1) : [];
  const guessed = survived.findIndex(({ one }) => one && serviceBreach(one.example)?.status === 'unknown');
  const isRefused = markOf(result, 'files') === 'failed';
  const known = isRefused || hasUnreadFile(result) ? undefined : guessed < 0 ? likely : survived[guessed - 1];
  const survives = known?.name ?? null;
  const next = levels[survived.length];
  const isFatal = next?.one !== undefined && markOfLoss(next.one.example) === 'failed';
  // A fatal loss is the news, unless the cluster need not survive it.
  if (isFatal && (likely === undefined || outcome.status === 'failed')) {
    const isSmall = likely === undefined || likely.name === 'store';
    const status = outcome.status === 'failed' ? 'failed' : 'warning';
    return { survives, survival: cell(status, isSmall ? messages.notEven : messages.not, next.name) };
  }
  if (isRefused) return { survives, survival: cell('failed', messages.refused) };
  if (likely === undefined || hasUnreadFile(result))
    return { survives, survival: cell('unknown', messages.unknown) };
  const survival =
    known === likely
      ? cell('ok', messages.any, likely.name)
      : cell('unknown', messages.probably, likely.name);
  return { survives, survival };
}
