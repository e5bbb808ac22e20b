/** Says what to do about each cluster of an overview, with the command that says more. */

import { type Language, type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { ClusterRow, OverviewResult } from '../../../model/results/overview/overview-result';
import type { Statement } from '../../summary';
import { commandForSameCluster } from '../parts';
import { needsAttention, verdictGroups } from './headline';
import { dueOn } from './table';

const messages = {
  fixFiles: tr('Correct the files of cluster {name}:'),
  repairFiles: tr('Correct the files of cluster {name}, so that it can be judged.'),
  fixError: tr('Correct the error in cluster {name}:'),
  fixErrors: tr('Correct the {count} errors in cluster {name}:'),
  order: tr('For cluster {name}, order {what} {when}.'),
  earlyOrder: tr('For cluster {name}, order {what} {when}, so that the delivery arrives {needed}.'),
  undatedOrder: tr('For cluster {name}, order {what}.'),
  outage: tr('See how to bring cluster {name} back:'),
  failures: tr('See what cluster {name} needs to survive a failure:'),
  capacity: tr('See what limits cluster {name}:'),
  findings: tr('See what is wrong in the files of cluster {name}:'),
  open: tr('See what is unknown about cluster {name}, and how to settle it:'),
  growth: tr('To measure the growth of cluster {name}, record its disk usage today, and again in a week:'),
  workload: tr('Give the workload of cluster {name}, to see how long its nodes last:'),
};

/** The command that has the details of each topic of a verdict. */
const commandOfTopic = { failures: 'survive', capacity: 'size', findings: 'check' } as const;

/** The flags of an example workload, for the user to replace. */
const exampleWorkload = ['--data', '2TB', '--qps', '20k', '--growth', '30%'];

export interface OverviewSummaryOptions {
  readonly language: Language;
  /** The flags that each suggested command repeats, such as `--today`. */
  readonly flags?: readonly string[];
  /** What the overview is about, such as its folder. */
  readonly subject?: readonly string[];
}

/** Returns a command line for the cluster of a row. */
export function commandFor(
  row: ClusterRow,
  { language, flags = [] }: OverviewSummaryOptions,
  command: string,
  ...more: readonly string[]
): string {
  return commandForSameCluster(row, { language, input: row.input }, command, ...flags, ...more);
}

/**
 * Returns the actions: failures first, then the orders by their dates, the other warnings, and last what is unknown.
 * The `source` of an action is the file of its cluster.
 */
export function clusterActions(result: OverviewResult, options: OverviewSummaryOptions): Statement[] {
  const { clusters, orders, today } = result;
  const action = (
    row: ClusterRow,
    id: string,
    text: Message,
    command: string,
    ...more: string[]
  ): Statement => ({
    id,
    topic: `step:${id}-${row.name}`,
    part: 'todo',
    rank: 'main',
    text,
    source: { path: row.path, line: 0 },
    step: { commands: [commandFor(row, options, command, ...more)] },
  });
  const orderOf = (row: ClusterRow) => {
    const own = orders.filter(({ cluster }) => cluster === row.name);
    const [first] = own;
    if (first === undefined) return [];
    const what = listOf(own.filter(({ orderBy }) => orderBy === first.orderBy).map((one) => one.what));
    const when = dueOn(first.orderBy, today, options.language);
    const needed = dueOn(first.neededBy, today, options.language);
    if (first.orderBy === null || today === null)
      return [action(row, 'order', message(messages.undatedOrder, { what, name: row.label }), 'size')];
    // The table has the day of the shortage, which would seem to contradict an earlier order.
    const template =
      first.orderBy > today && needed !== '' && needed !== when ? messages.earlyOrder : messages.order;
    return [action(row, 'order', message(template, { what, name: row.label, when, needed }), 'size')];
  };
  const cureOf = (row: ClusterRow) => {
    const { label: name, errors: count, problem } = row;
    const { status, topic, decidedBy } = row.outcome;
    if (problem !== null) {
      const fix = action(row, 'findings', message(messages.fixFiles, { name }), 'check');
      // Without an error, no command says more than the cause that the row names.
      return [count > 0 ? fix : { ...fix, text: message(messages.repairFiles, { name }), step: undefined }];
    }
    if (decidedBy === 'now') return [action(row, 'failures', message(messages.outage, { name }), 'survive')];
    if (count > 0) {
      const text = message(count === 1 ? messages.fixError : messages.fixErrors, { name, count });
      return [action(row, 'findings', text, 'check')];
    }
    const ordered = topic === 'capacity' ? orderOf(row) : [];
    // The sentence on the overlays has its own command.
    if (ordered.length > 0 || status === 'ok' || decidedBy === 'patches') return ordered;
    const template = status === 'unknown' ? messages.open : messages[topic];
    return [action(row, topic, message(template, { name }), commandOfTopic[topic])];
  };
  const { leading, others } = verdictGroups(clusters);
  const byName = new Map(clusters.map((row) => [row.name, row]));
  const unsized = clusters.filter(({ capacity }) => capacity === 'no-workload').slice(0, 1);
  const unmeasured = clusters.filter(({ capacity }) => capacity === 'no-growth').slice(0, 1);
  const all = [
    ...clusters.filter(({ outcome, problem }) => outcome.status === 'failed' || problem).flatMap(cureOf),
    ...[...new Set(orders.flatMap(({ cluster }) => byName.get(cluster) ?? []))].flatMap(orderOf),
    ...clusters
      .filter((row) => needsAttention(row) || row.errors > 0 || clusters.length === 1)
      .flatMap(cureOf),
    // One cluster shows how to settle a question that several leave open.
    ...[...leading, ...others].flatMap(([first]) => cureOf(first)),
    ...unsized.map((row) =>
      action(row, 'workload', message(messages.workload, { name: row.label }), 'size', ...exampleWorkload),
    ),
    ...unmeasured.map((row): Statement => {
      const measure = action(row, 'growth', message(messages.growth, { name: row.label }), 'collect');
      return {
        ...measure,
        step: { commands: [`${commandFor(row, { language: options.language }, 'collect')} | sh`] },
      };
    }),
  ];
  return [...new Map(all.map((one) => [one.topic, one])).values()];
}
