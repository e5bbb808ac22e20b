/** What the running cluster means for the change as a whole, whatever the order of its steps. */

import { groupBy } from '../../../base/collections/maps';
import { atLeast } from '../../../base/facts/versions';
import { message, type Template } from '../../../base/messages/message';
import type { Phase, RefusalKind } from '../runbook';
import { driftedNodes } from './drift';
import { reported, statedVersion } from './store-versions';

const downgrade: RefusalKind = {
  reason: {
    en: 'The dump shows {found} on {subject}. For them {to} is a downgrade, and TiDB supports none.',
    'zh-cn': '转储显示 {subject} 已运行 {found}。对它们而言 {to} 属于降级，而 TiDB 不支持降级。',
  },
  instead: {
    en: 'Write {found} or a later version into the new file. That also finishes an upgrade that broke off.',
    'zh-cn': '请在新文件中写入 {found} 或更高版本，这样也会完成中断的升级。',
  },
};

const otherVersion: Template = {
  en: 'The dump shows {found} on {names}, and the files say {stated}. This plan does not change that.',
  'zh-cn': '转储显示 {names} 运行的是 {found}，而文件中为 {stated}。本计划不会改变其版本。',
};

const risks = {
  taken: {
    en: 'No dump shows the state of {names}. This plan counts them as down, like the other nodes of their machine.',
    'zh-cn': '转储中没有 {names} 的状态。同一机器上的其他节点已宕机，本计划按它们也已宕机处理。',
  },
  staying: {
    en: 'No dump shows the state of {names}, and other nodes of their machine are down. If the machine is dead, replace these too: TiUP must reach every machine.',
    'zh-cn':
      '转储中没有 {names} 的状态，而同一机器上的其他节点已宕机。若整机宕机，请一并替换这些节点：TiUP 必须能连通所有机器。',
  },
} satisfies Record<string, Template>;

/** Refuses a version that is older than a store's. Names the stores that keep another version than their file's. */
const storeVersions: Phase = (book) => {
  const { after } = book.difference;
  const stores = reported(book.sides.today.cluster).map((one) => ({
    ...one,
    to: statedVersion(after, one.instance) ?? one.stated,
  }));
  // A downgrade from file to file has a refusal of its own.
  const newer = stores.filter(({ found, stated, to }) => !atLeast(stated, to) && !atLeast(to, found));
  const newest = newer.at(-1);
  if (newest !== undefined) {
    const { found, to } = newest;
    const names = book.names(newer.filter((one) => one.found === found));
    book.refuse(downgrade, names, { found, to }, after.version.at);
  }
  const others = stores.filter(
    ({ found, stated, to }) => to === stated && !(atLeast(found, to) && atLeast(to, found)),
  );
  for (const [found, own] of groupBy(others, (one) => one.found))
    book.risks.push(message(otherVersion, { found, names: book.names(own), stated: own[0].stated }));
};

/** Says what the plan assumes of the nodes on dead machines. */
const deadMachines: Phase = (book) => {
  const { presumed, doubtful } = book.deadNodes;
  if (book.steps.length === 0) return;
  if (presumed.length > 0) book.risks.push(message(risks.taken, { names: book.names(presumed) }));
  if (doubtful.length > 0) book.risks.push(message(risks.staying, { names: book.names(doubtful) }));
};

export const byRunningState: readonly Phase[] = [storeVersions, driftedNodes, deadMachines];
