import { sanitizeLine } from '#core/base';
import type { Analysis } from '#core/check';
import { clusterTree, type TreeOptions } from '#core/editor';
import { isIn } from '#core/input';
import { formatOutcome, statusMarks } from '#core/model';
import { unanswerable } from '#core/workspace';
import type { TreeRow } from '../../protocol/clusters';
import { toRange } from '../convert';
import { subjectsOf } from './subjects';
import { type VerdictAsked, verdict } from './verdict';

export interface TreeAsked extends VerdictAsked, Pick<TreeOptions, 'down' | 'scenarios' | 'takeDowns'> {}

/** Returns the side bar's row for a cluster, with its overall verdict. Its children are the second verdict and its parts. */
export function* tree(analysis: Analysis, asked: TreeAsked): Generator<unknown, TreeRow | undefined> {
  const { path } = asked;
  const { plans, lines } = analysis;
  const cluster = subjectsOf(analysis, path)[asked.cluster];
  const index = lines.get(path);
  if (cluster === undefined || index === undefined) return undefined;
  // Read the places before the first `yield`, because a later question may move them.
  const start = isIn(cluster.place, path) ? toRange(cluster.place, index).start : { line: 0, character: 0 };
  const children = unanswerable(cluster, analysis)
    ? []
    : clusterTree(cluster, plans.get(cluster), { ...asked, lines });
  const overall = yield* verdict(analysis, asked, 'simulation');
  if (overall === undefined) return undefined;
  const { status, titles, headline, other } = overall;
  const second: TreeRow[] = other
    ? [
        {
          kind: 'verdict',
          label: other.short ?? other.headline,
          detail: '',
          status: other.status,
          verdict: formatOutcome(other),
          tab: other.tab,
          children: [],
        },
      ]
    : [];
  return {
    kind: 'cluster',
    label: sanitizeLine(cluster.name),
    detail: (titles[0] ?? headline).replace(`${statusMarks[status]} `, ''),
    status,
    verdict: headline,
    at: { path, ...start },
    children: [...second, ...children],
  };
}
