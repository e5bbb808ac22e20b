/**
 * Warns of the Regions that many new tables have until PD merges them. Three stores of 16 GiB ran out of memory while
 * 300,000 empty tables were created (tikv/tikv#17199).
 */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { booleanOf } from '../../../base/text/tree/scalar';
import { printBytes, printDuration, printNumber } from '../../../base/units/print';
import { instanceSettings } from '../../../input/config/instance-settings';
import { budgetsOf } from '../../../model/budgets/budgets';
import { comfortablePeers } from '../../../model/capacity/many-regions';
import type { Description } from '../../../model/description/describe';
import { sheetUnder } from '../../../model/sizing/tables/other-limits';

const messages = {
  peak: tr(
    'PD is assumed to merge the Regions of small tables, but a new table keeps its own Region for at least {wait}. If all tables are created or restored at once, each TiKV peaks at about {count} Regions, {memory}.',
  ),
  more: tr('which take {more} more memory'),
  fits: tr('and needs {needed} of its {total} of memory'),
  exceeds: tr('and needs {needed} of memory but has {total}, so create them in batches'),
};

/** Returns the assumption and the peak, or undefined if merging saves the stores few Regions. */
export function newTablesNote(described: Description): Message | undefined {
  const { demand, view } = described;
  const { cluster, plan, replicas, stores } = demand.subject;
  const { tables = [], tableCount } = plan?.workload ?? {};
  // TiDB splits off one Region for each table or partition.
  const newRegions =
    sum(tables.map(({ partitions }) => partitions?.value ?? 1)) +
    Math.max(0, (tableCount?.value.mid ?? 0) - tables.length);
  if ((newRegions * replicas) / stores <= comfortablePeers) return undefined;
  if (booleanOf(instanceSettings(cluster, 'tidb')(undefined).word('split-table')) === false) return undefined;
  const unmerged = sheetUnder(demand, () => ({ mergeBytes: undefined }));
  const peakOf = (name: string) => unmerged.value(name)?.mid ?? 0;
  const added = (name: string) => peakOf(name) - (demand.sheet.value(name)?.mid ?? 0);
  if (added('peers_per_store') <= comfortablePeers) return undefined;
  const moreBytes = added('memory_peers');
  const [tightest] = budgetsOf(described, 0)
    .flatMap(({ resource, components, totalBytes: total, neededBytes }) =>
      resource === 'memory' && components.includes('tikv') && total
        ? { total, needed: neededBytes.mid + moreBytes }
        : [],
    )
    .sort((a, b) => b.needed / b.total - a.needed / a.total);
  const print = (bytes: number) => printBytes(bytes, 'binary');
  return message(messages.peak, {
    wait: printDuration(view.config.schedule.splitMergeIntervalMs),
    count: printNumber(Math.round(peakOf('peers_per_store'))),
    memory: tightest
      ? message(tightest.needed > tightest.total ? messages.exceeds : messages.fits, {
          needed: print(tightest.needed),
          total: print(tightest.total),
        })
      : message(messages.more, { more: print(moreBytes) }),
  });
}
