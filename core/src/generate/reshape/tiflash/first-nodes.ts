/** The edit `tiflash data=SIZE|tables=NAMES [total=SIZE]`: the first TiFlash nodes, sized for the data that they are to hold. */

import { plannedMonths } from '../../../answers/size/schedule/period';
import { ordersOf } from '../../../answers/size/verdict/accepted-orders';
import { advisedShapes, type NodeShape } from '../../../base/facts/hardware';
import { type Message, message, tr } from '../../../base/messages/message';
import { type Result, refused } from '../../../base/result';
import { printBytes } from '../../../base/units/print';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { lacksNodesForLoad } from '../../../model/capacity/judge';
import { describeCluster } from '../../../model/description/describe';
import { editNote } from '../../../workspace/proposal/note';
import type { Proposal } from '../../../workspace/proposal/proposal';
import { descriptionOf } from '../../../workspace/proposal/proposal';
import { amountEntries, listsTables, tableEntries, tiflashReplicas } from '../../plan/tiflash-data';
import { add } from '../add';
import { hardwareText } from '../new-hardware';
import { pairsOf } from '../operands';
import { set } from '../set';
import { changed, type EditStep, inTurn } from '../steps';

export interface TiflashEdit {
  readonly kind: 'tiflash';
  /** One replica of the tables in TiFlash, before compression. */
  readonly data?: string;
  /** The names of those tables, if the plan lists tables. */
  readonly tables?: string;
  /** The data of the whole cluster, if the plan does not give it yet. */
  readonly total?: string;
}

const messages = {
  title: tr('TiFlash for {data}'),
  exists: tr('The cluster has TiFlash already.<cli> Add more nodes with `add N tiflash`.</cli>'),
  listed: tr('The plan file lists its tables. Name those for TiFlash, as in `tiflash tables={name}`.'),
  noTotal: tr('The files do not say how much data the cluster has. Add that, as in `total=2TB`.'),
  sized: tr(
    'TiFlash is sized for its data, with {cores} cores and a disk of {disk} for each node. Heavy analytical queries may need more cores.',
  ),
};

const gib = 1024 ** 3;

/** The disks to choose from. More data gets more nodes. */
const diskSizes = [200e9, 500e9, 1000e9, 2000e9, 4000e9] as const;

/** Reads the words after `tiflash`. Returns undefined if they have another form. */
export function parseTiflash(words: readonly string[]): Result<TiflashEdit> | undefined {
  const pairs = pairsOf(words, ['data', 'tables', 'total']);
  const hasOneAnswer = (pairs?.data === undefined) !== (pairs?.tables === undefined);
  return hasOneAnswer ? { ok: true, result: { kind: 'tiflash', ...pairs } } : undefined;
}

export function tiflashTitle({ data, tables = '' }: TiflashEdit): Message {
  return message(messages.title, { data: data ?? tables.replaceAll(',', ', ') });
}

/** Returns the keys that the edit needs for a cluster. */
export function tiflashQuestions(
  proposal: Pick<Proposal, 'cluster' | 'plan'>,
): ('data' | 'tables' | 'total')[] {
  const { tables = [], data } = proposal.plan?.workload ?? {};
  if (listsTables(tables)) return ['tables'];
  const { measured } = describeCluster(proposal.cluster, proposal.plan).demand.subject;
  return (data ?? measured.dataBytes) === undefined ? ['data', 'total'] : ['data'];
}

/** Writes the data into the plan, and adds the smallest nodes that `size` finds enough for it. */
export function firstTiflash(proposal: Proposal, edit: TiflashEdit): Result<Proposal> {
  if (proposal.cluster.instances.some(({ role }) => role === 'tiflash')) return refused(messages.exists);
  const withTotal =
    edit.total === undefined ? changed(proposal, {}) : set(proposal, `workload.data=${edit.total}`);
  const start = withTotal.ok ? withData(withTotal.result, edit) : withTotal;
  if (!start.ok) return start;
  // The queries are rarely known yet, so the nodes start with the smaller of the two advised machines.
  const { cpuCores } = advisedShapes.textbook.tiflash;
  const shapes = diskSizes.map((diskBytes) => ({ cpuCores, memoryBytes: 4 * cpuCores * gib, diskBytes }));
  for (const shape of shapes) {
    const pair = adding(tiflashReplicas, shape)(start.result);
    if (!pair.ok) return pair;
    const described = descriptionOf(pair.result);
    const outlook = { month: plannedMonths(described), end: 'mid' } as const;
    if (!lacksNodesForLoad(placedFleetOf(described), described.demand, outlook, ['tiflash'])) return pair;
    if (shape !== shapes.at(-1)) continue;
    const needed = ordersOf(described).find(({ component }) => component === 'tiflash')?.count.mid ?? 0;
    return needed > tiflashReplicas ? adding(needed, shape)(start.result) : pair;
  }
  return start;
}

function withData(proposal: Proposal, edit: TiflashEdit): Result<Proposal> {
  const { tables = [] } = proposal.plan?.workload ?? {};
  if (edit.tables !== undefined) {
    const named = tableEntries(edit.tables, tables, tiflashReplicas);
    return named.ok ? changed(proposal, { entries: named.result }) : named;
  }
  const questions = tiflashQuestions(proposal);
  if (questions.includes('tables')) return refused(messages.listed, { name: tables[0]?.name?.value ?? '#1' });
  if (questions.includes('total')) return refused(messages.noTotal);
  const entries = amountEntries(
    descriptionOf(proposal).demand.subject,
    edit.data ?? '',
    `${tiflashReplicas}`,
  );
  return entries.ok ? changed(proposal, { entries: entries.result }) : entries;
}

/** Adds nodes of a shape. Hardware that the plan gives for TiFlash stays, and a Pod requests its own. */
function adding(count: number, shape: NodeShape): EditStep {
  const figures = [
    ['cpu', shape.cpuCores],
    ['memory', shape.memoryBytes],
    ['disk', shape.diskBytes],
  ] as const;
  const entries = figures.map(([key, amount]) => ({
    path: ['hardware', 'tiflash', key],
    yaml: hardwareText(key, amount),
  }));
  const note = editNote('assumption', messages.sized, {
    cores: shape.cpuCores,
    disk: printBytes(shape.diskBytes),
  });
  return inTurn(
    (one) =>
      changed(
        one,
        one.cluster.kubernetes
          ? { notes: [note] }
          : one.plan?.hardware.has('tiflash')
            ? {}
            : { entries, notes: [note] },
      ),
    (one) => add(one, count, 'tiflash', undefined, shape),
  );
}
