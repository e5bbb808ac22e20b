/** Copies the figures of one cluster from the answers of `check`, `survive` and `size` into its row. */

import { figureDaysOf } from '../../answers/conditions/figure-days';
import { capacityConditions, lacksCapacity } from '../../answers/conditions/shortage';
import { savedGrowthId } from '../../answers/size/growth-source';
import { isEnough } from '../../answers/size/order';
import { render } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { type Analysis, findingsAt } from '../../check/analyse';
import type { Cluster } from '../../input/cluster/cluster';
import { markOf } from '../../model/results/outcome';
import type { ClusterNames, ClusterOverview, ClusterRow } from '../../model/results/overview/overview-result';
import { chosenRemedy, type PurchaseLine } from '../../model/results/remedy';
import type { ClusterAnswers } from '../../model/results/report';
import { dateAfter } from '../../model/results/size/dates';
import type { SizeResult } from '../../model/results/size-result';
import { remarksOf } from '../../model/results/statements/remark';
import { reasonOf } from '../../present/screen';
import { overviewSummary, uncountedOf } from '../../present/summaries/overview/summary';
import { survivalOf } from '../../present/summaries/overview/survival';
import { storeDisks } from '../../present/summaries/size/key-figures';
import { horizonMonthsOf } from '../../present/summaries/size/lines';
import { filesAbout } from '../../workspace/files-about';
import { overlayNotes } from '../../workspace/kustomize/doubts';
import { proposalOf, withCluster } from '../../workspace/proposal/proposal';
import { agedTo } from '../../workspace/workspace';
import { brokenRelatedFile, unusableVerdict } from '../overall';
import { recommending } from '../size';
import { answering } from './answers';
import type { ListedCluster } from './list';

const noFigures = {
  survives: null,
  survival: null,
  diskUse: null,
  diskStatus: null,
  diskLimit: null,
  usedBytes: null,
  stores: null,
  enoughUntil: null,
  capacity: 'unknown',
  growthSource: null,
  horizon: null,
  costPerMonth: null,
  currency: null,
} as const;

/** Returns the row and the orders of one cluster. None of its models stays in memory. */
export function* workingOutRow(listed: ListedCluster): Steps<ClusterOverview> {
  const { row, orders } = yield* workingOut(listed, 'row');
  return { row, orders };
}

/** Works like `workingOutRow`, and also returns the answers behind the row, and the copy that they are about. */
export function* workingOut(
  listed: ListedCluster,
  shown: 'row' | 'screen',
): Steps<ClusterOverview & { readonly answers: ClusterAnswers; readonly copy: OwnCopy }> {
  const { name, label, id, path, input } = listed;
  const names: ClusterNames = { name, label, id, path, input };
  const written = withOwnCopy(listed.cluster, listed.analysis);
  const deployed = listed.cluster?.proposed?.deployed;
  const { cluster, analysis: stated } = deployed ? withOwnCopy(deployed, listed.analysis) : written;
  const analysis = agedTo(stated, stated.today);
  const { language } = analysis;
  const found = cluster ? yield* answering(cluster, analysis, shown) : { survive: undefined };
  const answers: ClusterAnswers = { ...found, name, input };
  const paths = written.cluster
    ? [...filesAbout(written.cluster, written.analysis), ...(written.cluster.overlay?.ownFiles ?? [])]
    : [path];
  const findings = findingsAt(paths, written.cluster, written.analysis);
  const countOf = (severity: string) => findings.filter((finding) => finding.severity === severity).length;
  const { survive, size, overall } = answers;
  // A failure that is known without the broken file, such as an outage, keeps its figures.
  const broken = cluster && overall?.decidedBy === 'files' ? brokenRelatedFile(cluster, analysis) : undefined;
  const cause = listed.problem ?? broken?.reason;
  const problem = found.unfilled ?? (cause && render(cause, language));
  const verdict = overall && !listed.problem ? overall : unusableVerdict(listed, listed.analysis, language);
  const reason = problem ?? reasonOf(overviewSummary(answers, language), language);
  const isUsable = cluster && survive && size && problem === undefined;
  const purchases = isUsable ? yield* findingPurchases(cluster, analysis, size) : [];
  const row: ClusterRow = {
    ...names,
    outcome: { ...verdict, ...(reason && { reason }) },
    problem: problem ?? null,
    ...noFigures,
    ...(isUsable && {
      stores: survive.stores,
      ...survivalOf(survive, language),
      ...sizeFigures(size, purchases, analysis.plans.get(cluster)?.workload.growth !== undefined),
    }),
    errors: countOf('error'),
    warnings: countOf('warning'),
    asOf: (cluster && figureDaysOf(cluster, analysis.plans.get(cluster))?.asOf) ?? null,
    leftOut: cluster ? overlayNotes(cluster, analysis).map((note) => render(note, language)) : [],
    uncounted: uncountedOf(answers),
    ignored: (answers.ignored ?? []).flatMap(({ part, text }) => (isUsable && part === 'also' ? text : [])),
  };
  const orders = purchases.map(({ component, orderBy, neededBy, what, costPerMonth }) => ({
    cluster: name,
    component,
    orderBy,
    neededBy,
    what,
    costPerMonth,
  }));
  return { row, orders, answers, copy: { cluster, analysis } };
}

/** A copy of a cluster, and an analysis that has it in the place of the original. */
export type OwnCopy = Pick<ListedCluster, 'cluster' | 'analysis'>;

/** The models of a cluster are cached for as long as its object lives, so a row works on a copy. */
export function withOwnCopy(cluster: Cluster | undefined, analysis: Analysis): OwnCopy {
  if (cluster === undefined) return { cluster, analysis };
  const plan = analysis.plans.get(cluster);
  const copy = { cluster: { ...cluster }, plan: plan && { ...plan } };
  return { cluster: copy.cluster, analysis: { ...analysis, ...withCluster(analysis, cluster, copy) } };
}

type Purchase = Pick<PurchaseLine, 'component' | 'what' | 'orderBy' | 'neededBy' | 'costPerMonth'>;

/** A verdict does not wait for the remedies of a large cluster, but its orders need them. */
function* findingPurchases(
  cluster: Cluster,
  analysis: Analysis,
  size: SizeResult,
): Steps<readonly Purchase[]> {
  if (size.unread) return [];
  const { language, today } = analysis;
  const options = yield* recommending(proposalOf(analysis, cluster), { language, today });
  // Today's bill has the nodes on order already, so they add no cost.
  const onOrder = (size.onOrder?.dueFirst ?? []).map((nodes) => ({ ...nodes, costPerMonth: null }));
  return [...onOrder, ...(chosenRemedy(options)?.purchases ?? [])];
}

function sizeFigures(
  size: SizeResult,
  purchases: readonly Purchase[],
  knowsGrowth: boolean,
): Partial<ClusterRow> {
  if (size.unread) return {};
  const { needs, outcome, billToday, currency = 'USD', today } = size;
  const disks = storeDisks(size);
  const [enoughUntil = null] = purchases.flatMap(({ neededBy }) => neededBy ?? []).sort();
  const enough = isEnough(needs);
  const isOpen = capacityConditions.some((what) => markOf(size, what) === 'unknown');
  const present = enough && !isOpen ? 'enough' : 'unknown';
  // Known data asks for its growth, even if the load is unknown too.
  const lasting = !knowsGrowth && (present === 'enough' || disks.usedBytes) ? 'no-growth' : present;
  const isShort = purchases.length > 0 || enough === false || lacksCapacity(outcome);
  return {
    diskUse: disks.share ?? null,
    diskStatus: disks.status ?? null,
    diskLimit: disks.share === undefined ? null : (size.diskLimit?.fill ?? null),
    usedBytes: disks.usedBytes ?? null,
    enoughUntil,
    capacity: isShort ? 'short' : size.holdings ? 'no-workload' : lasting,
    growthSource: remarksOf(size).find(({ id }) => id === savedGrowthId)?.text ?? null,
    horizon: dateAfter(today, horizonMonthsOf(size)),
    costPerMonth: billToday?.total ?? null,
    currency: billToday ? currency : null,
  };
}
