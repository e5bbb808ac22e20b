/**
 * TiFlash: tables never want more replicas than there are nodes, and coupled and disaggregated nodes never run together.
 * Source: docs.pingcap.com, scale-tidb-using-tiup and tiflash-disaggregated-and-s3.
 */

import { message, type Template } from '../../../base/messages/message';
import { holdsRegions } from '../../../model/description/stores';
import { setTiflashReplicas } from '../../actions/sql';
import { type Part, tiflashNodes } from '../parts';
import { bucketConditions } from '../procedures/tiflash-bucket';
import type { Phase, RefusalKind, Runbook, StepKind } from '../runbook';
import { leave, redeploy } from './scale-in';
import { join } from './scale-out';

const lowering: StepKind = {
  title: { en: 'Lower the TiFlash replicas of the tables', 'zh-cn': '调低各表的 TiFlash 副本数' },
  before: [
    {
      en: 'You have noted which tables have how many replicas.',
      'zh-cn': '已记录各表当前的 TiFlash 副本数。',
    },
  ],
  waitFor: {
    en: 'No table in information_schema.tiflash_replica has more than {most}. Lower any other that the query lists.',
    'zh-cn': 'information_schema.tiflash_replica 中没有表的副本数超过 {most}。查询列出的其他表也须调低。',
  },
  ifSkipped: {
    en: 'A TiFlash store that leaves stays Offline for ever: its copies have nowhere to go.',
    'zh-cn': '被缩容的 TiFlash 会一直处于 Offline：其副本无处可迁。',
  },
  undo: {
    en: 'Set the old numbers again. The tables are then replicated anew.',
    'zh-cn': '恢复原副本数，这些表会重新同步。',
  },
  effect: {
    en: 'Queries on a table without replicas run on TiKV, or fail if they are bound to TiFlash.',
    'zh-cn': '没有副本的表，其查询改在 TiKV 上执行；若限定使用 TiFlash 则会失败。',
  },
  minutes: 2,
};

const raising: StepKind = {
  title: { en: 'Give the tables their TiFlash replicas', 'zh-cn': '为各表设置 TiFlash 副本' },
  before: [{ en: 'All TiFlash nodes are Up.', 'zh-cn': '所有 TiFlash 节点均为 Up。' }],
  waitFor: {
    en: 'information_schema.tiflash_replica shows AVAILABLE 1 and PROGRESS 1 for each table.',
    'zh-cn': 'information_schema.tiflash_replica 中各表的 AVAILABLE 与 PROGRESS 均为 1。',
  },
  ifSkipped: {
    en: 'TiFlash gets none of these copies, and queries cannot use them.',
    'zh-cn': 'TiFlash 不会同步这些副本，查询也无法使用。',
  },
  undo: { en: 'Set the old numbers again.', 'zh-cn': '恢复原副本数。' },
  minutes: 2,
};

const tooFew: RefusalKind = {
  reason: {
    en: 'The plan wants {replicas} TiFlash replicas of {subject}, and only {nodes} TiFlash nodes would hold data.',
    'zh-cn': '规划要求 {subject} 有 {replicas} 个 TiFlash 副本，但存放数据的 TiFlash 节点只有 {nodes} 个。',
  },
  instead: {
    en: 'Keep {replicas} nodes, or write tiflash: {nodes} in the plan. ALTER TABLE … SET TIFLASH REPLICA {nodes} is then the first step.',
    'zh-cn':
      '保留 {replicas} 个节点，或在规划文件中写 tiflash: {nodes}，届时第一步即为 ALTER TABLE … SET TIFLASH REPLICA {nodes}。',
  },
};

const noTables: Template = {
  en: 'No plan names the tables in TiFlash (workload.tables), so the time to move their data is not counted.',
  'zh-cn': '规划文件未列出 TiFlash 中的表（workload.tables），因此未计入其数据迁移时间。',
};

const replicas =
  'SELECT table_schema, table_name, replica_count, available, progress FROM information_schema.tiflash_replica';

export const tiflash: Phase = (book) => {
  const { difference, sides, parts } = book;
  const [joining = [], leaving = []] = [difference.added, difference.removed].map((all) =>
    all.filter(({ role }) => role === 'tiflash'),
  );
  const [had, nodes] = [tiflashNodes(sides.today), tiflashNodes(sides.wanted)];
  for (const { tables, wanted } of nodes > 0 && nodes !== had && sides.wanted.hasOwnPlan ? parts : []) {
    if (wanted.tiflash > nodes && tables.length > 0)
      book.refuse(tooFew, tables.join(', '), { replicas: wanted.tiflash, nodes });
  }
  const isUnknown = parts.every(({ now, wanted }) => now.tiflash + wanted.tiflash === 0);
  const movesData = [...joining, ...leaving].some(({ tiflashMode }) => tiflashMode !== 'compute');
  if (isUnknown && (movesData || difference.redeployed.some(([old]) => old.role === 'tiflash')))
    book.risks.push(message(noTables));
  // A node that is redeployed is away for a while.
  const redeploys = difference.redeployed.some(([old]) => old.role === 'tiflash' && holdsRegions(old));
  const least = difference.switchesTiflash ? 0 : nodes - Number(redeploys);
  setReplicas(
    book,
    lowering,
    ({ now, wanted }) => Math.min(now.tiflash, wanted.tiflash, least),
    least,
    least < had,
  );
  if (difference.switchesTiflash) leave(book, leaving);
  join(book, joining, had > 0 && leaving.length === 0 && movesData);
  redeploy(book, true);
  if (!difference.switchesTiflash) leave(book, leaving);
  const isFirst = nodes > 0 && (had === 0 || difference.switchesTiflash || (redeploys && isUnknown));
  setReplicas(book, raising, ({ wanted }) => Math.min(wanted.tiflash, nodes), Math.min(2, nodes), isFirst);
};

/** `isNeeded`: also where no file names a table; `most` is the number for those. */
function setReplicas(
  book: Runbook,
  kind: StepKind,
  countOf: (part: Part) => number,
  most: number,
  isNeeded: boolean,
): void {
  const changed = book.parts.filter((part) => countOf(part) !== part.now.tiflash);
  if (changed.length === 0 && !isNeeded) return;
  const named = changed.flatMap((part) =>
    part.tables.map((table) => setTiflashReplicas(table, countOf(part), part.now.tiflash)),
  );
  for (const part of changed) part.now = { ...part.now, tiflash: countOf(part) };
  const query = book.sql(kind === lowering ? `${replicas} WHERE replica_count > ${most}` : replicas);
  const isCovered = changed.length === 0 && book.parts.some(({ now }) => now.tiflash > 0);
  // Without TiFlash no table had a replica, and the new nodes can leave again only when none has.
  const old = kind === raising && tiflashNodes(book.sides.today) === 0 ? 0 : undefined;
  const unnamed = isCovered ? [] : [setTiflashReplicas(undefined, most, old)];
  book.add({
    kind,
    args: { most },
    before: kind === lowering ? bucketConditions(book) : [],
    commands: named.length > 0 ? [...named, query] : [query, ...unnamed],
    operations: [book.configured(kind === lowering && isNeeded ? 'set' : 'apply')],
    at:
      book.sides.wanted.plan?.workload.tables
        .filter(({ name }) => changed.some(({ tables }) => tables.includes(name?.value ?? '')))
        .map(({ place }) => place) ?? [],
  });
}
