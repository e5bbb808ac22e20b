/** Words the verdict on several clusters: how many need attention, and why the worst ones do. */

import { groupBy } from '../../../base/collections/maps';
import {
  type Language,
  type Message,
  message,
  render,
  tr,
  type Wording,
} from '../../../base/messages/message';
import { listOf, paragraph, punctuation } from '../../../base/messages/punctuation';
import { rendered } from '../../../base/messages/rendered';
import { formatOutcome, type Headline, headlineOf } from '../../../model/results/outcome';
import type { ClusterRow, OverviewResult } from '../../../model/results/overview/overview-result';
import { asSentence } from '../../screen';

const messages = {
  oneNeeds: tr('1 of {total} clusters needs attention'),
  someNeed: tr('{count} of {total} clusters need attention'),
  bothNeed: tr('Both clusters need attention'),
  bothFine: tr('Neither cluster needs attention'),
  allNeed: tr('All {total} clusters need attention'),
  oneUnknown: tr('The files leave a question open for 1 of {total} clusters'),
  someUnknown: tr('The files leave questions open for {count} of {total} clusters'),
  fine: tr('None of the {total} clusters needs attention'),
  about: tr('Cluster {name}: {sentence}'),
  aboutEach: tr('Clusters {names}: {sentence}'),
  others: tr('{count} more'),
};

export function needsAttention({ outcome, problem }: ClusterRow): boolean {
  return outcome.status === 'failed' || outcome.status === 'warning' || problem !== null;
}

/** Clusters with the same verdict, which one statement covers. */
export type Alike = readonly [ClusterRow, ...ClusterRow[]];

/** The most clusters that a statement names. */
const maxNames = 4;

/** Returns the verdict of some clusters, behind their names. */
export function aboutClusters(rows: Alike, language: Language): Message {
  const [{ outcome, problem }] = rows;
  const verdict = asSentence(problem ?? outcome.headline, language);
  // The table shows why a cluster needs attention, but not why its answer is unknown.
  const isShared = rows.every((row) => row.outcome.reason === outcome.reason);
  const reason = problem === null && outcome.status === 'unknown' && isShared && outcome.reason;
  return behindNames(rows, reason ? verdict + punctuation(language).sentence + reason : verdict);
}

/** Returns sentences that hold for each of some clusters, behind their names. */
export function behindNames(rows: Alike, sentence: Wording): Message {
  const [{ label }] = rows;
  if (rows.length === 1) return message(messages.about, { name: label, sentence });
  const named = (rows.length > maxNames ? rows.slice(0, maxNames - 1) : rows).map((row) => row.label);
  const count = rows.length - named.length;
  const names = listOf([...named, ...(count > 0 ? [message(messages.others, { count })] : [])]);
  return message(messages.aboutEach, { names, sentence });
}

/** Groups the clusters that are no ✓ by their verdict. The two `leading` groups are the reason of the headline. */
export function verdictGroups(clusters: readonly ClusterRow[]): { leading: Alike[]; others: Alike[] } {
  // A single cluster has the headline to itself.
  const marked = clusters.length > 1 ? clusters.filter(({ outcome }) => outcome.status !== 'ok') : [];
  const groups = [...groupBy(marked, ({ problem, outcome }) => problem ?? formatOutcome(outcome)).values()];
  const troubled = groups.filter(([first]) => needsAttention(first));
  const leading = (troubled.length > 0 ? troubled : groups).slice(0, 2);
  return { leading, others: groups.filter((group) => !leading.includes(group)) };
}

/** Returns the verdict on rows that are sorted worst first. */
export function allClustersOutcome(
  { clusters }: Pick<OverviewResult, 'clusters'>,
  language: Language,
): OverviewResult['outcome'] {
  const [worst, second] = clusters;
  if (worst && !second) return worst.outcome;
  const total = clusters.length;
  const troubled = clusters.filter(needsAttention).length;
  const count = troubled || clusters.filter(({ outcome }) => outcome.status !== 'ok').length;
  const [allNeed, fine] =
    total === 2 ? [messages.bothNeed, messages.bothFine] : [messages.allNeed, messages.fine];
  const ofTroubled = count === 1 ? messages.oneNeeds : count < total ? messages.someNeed : allNeed;
  const ofUnknown = count === 1 ? messages.oneUnknown : messages.someUnknown;
  const template = troubled > 0 ? ofTroubled : count > 0 ? ofUnknown : fine;
  const headline = headlineOf(worst?.outcome.status ?? 'unknown', message(template, { count, total }));
  const reason = render(
    paragraph(verdictGroups(clusters).leading.map((rows) => aboutClusters(rows, language))),
    language,
  );
  return { ...rendered<Headline>(headline, language), ...(reason && { reason }) };
}
