/** Implements the `overview` command: one row for each cluster, the orders of all, and the sums of their bills. */

import { groupBy } from '../../base/collections/maps';
import { compareTexts } from '../../base/collections/natural';
import { sum } from '../../base/collections/sum';
import type { Language } from '../../base/messages/message';
import { mapProgress, type Steps } from '../../base/steps';
import type { OutcomeStatus } from '../../model/results/outcome';
import type {
  ClusterOverview,
  ClusterRow,
  OverviewResult,
} from '../../model/results/overview/overview-result';
import { allClustersOutcome } from '../../present/summaries/overview/headline';
import type { ListedCluster } from './list';
import { workingOutRow } from './row';

/** Sorts and sums the rows that are ready. It is cheap, so it can run again after each row. */
export function overviewOf(
  rows: readonly ClusterOverview[],
  { language, today }: { readonly language: Language; readonly today?: string | undefined },
): OverviewResult {
  const clusters = rows.map(({ row }) => row).sort(worstFirst);
  // An order without a date comes last.
  const orders = rows
    .flatMap((one) => one.orders)
    .sort((a, b) => compareTexts(a.orderBy ?? 'z', b.orderBy ?? 'z') || compareTexts(a.cluster, b.cluster));
  const billed = clusters.filter(({ costPerMonth }) => costPerMonth !== null);
  const costsPerMonth = [...groupBy(billed, ({ currency }) => currency ?? '')]
    .map(([currency, some]) => ({
      currency,
      amount: sum(some.map(({ costPerMonth }) => costPerMonth ?? 0)),
      clusters: some.map(({ name }) => name),
    }))
    .sort((a, b) => b.clusters.length - a.clusters.length || compareTexts(a.currency, b.currency));
  const figures = { today: today ?? null, clusters, orders, costsPerMonth };
  return { schema: 'regionwise/overview/1', outcome: allClustersOutcome(figures, language), ...figures };
}

/** A known problem is more urgent than an open question. */
const ranks: readonly OutcomeStatus[] = ['failed', 'warning', 'unknown', 'ok'];

/** Within one mark, unusable files come first, then what can go down, and then what runs short earliest. */
function worstFirst(a: ClusterRow, b: ClusterRow): number {
  const goesDown = ({ survival }: ClusterRow) => Number(survival?.status === 'failed');
  return (
    ranks.indexOf(a.outcome.status) - ranks.indexOf(b.outcome.status) ||
    Number(b.problem !== null) - Number(a.problem !== null) ||
    goesDown(b) - goesDown(a) ||
    compareTexts(a.enoughUntil ?? 'z', b.enoughUntil ?? 'z') ||
    compareTexts(a.label, b.label)
  );
}

/** Works out the rows one after the other, and yields the fraction that is done. */
export function* workingOutRows(listed: readonly ListedCluster[]): Steps<ClusterOverview[]> {
  const rows: ClusterOverview[] = [];
  for (const cluster of listed) {
    rows.push(yield* mapProgress(workingOutRow(cluster), () => rows.length / listed.length));
    yield rows.length / listed.length;
  }
  return rows;
}
