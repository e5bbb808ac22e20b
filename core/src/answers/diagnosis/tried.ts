/** The trace of the checkers as a tree: what was tried, and what came of it. */
import type { Message, Template } from '../../base/messages/message';
import { message } from '../../base/messages/message';
import type { TraceEntry } from '../../engines/placement/trace';
import type { TriedStep } from '../../model/results/why-result';
import type { Explainer } from './explainer';
import { failures } from './messages/failures';

const messages = {
  addPeer: { en: 'Add the missing peer', 'zh-cn': '补齐缺少的副本' },
  replaceDown: { en: 'Replace the peer on the store that is down', 'zh-cn': '替换宕机 store 上的副本' },
  replaceOffline: {
    en: 'Replace the peer on the store that is leaving',
    'zh-cn': '替换正在下线的 store 上的副本',
  },
  swapFit: {
    en: 'Make room by moving a peer of another rule away',
    'zh-cn': '移走其他规则的副本以腾出位置',
  },
  better: { en: 'Move a peer further from the others', 'zh-cn': '将副本移到隔离更好的位置' },
  orphans: { en: 'Remove peers that no rule needs', 'zh-cn': '移除没有规则需要的副本' },
  rule: { en: 'Rule {rule}', 'zh-cn': '规则 {rule}' },
  other: { en: '{scope}', 'zh-cn': '{scope}' },
  refused: { en: '{store}: {why}', 'zh-cn': '{store}：{why}' },
  takes: { en: 'could take the peer: {stores}', 'zh-cn': '可接收该副本：{stores}' },
  gives: { en: 'would lose a peer: {stores}', 'zh-cn': '将移出副本：{stores}' },
  nothing: { en: 'nothing is left to choose from', 'zh-cn': '没有可选的 store' },
  failed: { en: 'no result: {why}', 'zh-cn': '未能成功：{why}' },
  noLeader: {
    en: 'The Region has no leader, and PD cannot repair it without a quorum',
    'zh-cn': '该 Region 没有 leader：失去多数派时 PD 无法处理',
  },
  needsSplit: {
    en: 'The Region spans the ranges of several rules and is split first',
    'zh-cn': '该 Region 跨越多个规则的范围，需先分裂',
  },
} satisfies Record<string, Template>;

const scopes: Readonly<Record<string, Template>> = {
  'add-rule-peer': messages.addPeer,
  'make-up': messages.addPeer,
  'replace-down': messages.replaceDown,
  down: messages.replaceDown,
  'replace-offline': messages.replaceOffline,
  offline: messages.replaceOffline,
  'replace-swap-fit': messages.swapFit,
  'better-location': messages.better,
  location: messages.better,
  extra: messages.orphans,
  orphans: messages.orphans,
};

const passes: Readonly<Record<string, Template>> = {
  'no-leader': messages.noLeader,
  'needs-split': messages.needsSplit,
};

/** Entries of one scope in a row are one step; of scores only the outcome is told. */
export function triedSteps(trace: readonly TraceEntry[], explainer: Explainer): readonly TriedStep[] {
  const steps: { scope: string; sentence: string; steps: TriedStep[] }[] = [];
  for (const entry of trace) {
    const message = entryMessage(entry, explainer);
    if (message === undefined) continue;
    const leaf = {
      scope: entry.scope,
      sentence: explainer.format(message.template, message.args),
      steps: [],
    };
    const last = steps.at(-1);
    if (entry.what === 'passed') steps.push(leaf);
    else if (last?.scope === entry.scope || (entry.what === 'failed' && last !== undefined))
      last.steps.push(leaf);
    else {
      const { template, args } = scopeMessage(entry.scope);
      steps.push({ scope: entry.scope, sentence: explainer.format(template, args), steps: [leaf] });
    }
  }
  return steps;
}

function scopeMessage(scope: string): Message {
  const [, ...rest] = scope.split('/');
  const found = scopes[rest.join('/')];
  if (found !== undefined) return message(found);
  return rest.length > 1
    ? message(messages.rule, { rule: rest.join('/') })
    : message(messages.other, { scope });
}

function entryMessage(entry: TraceEntry, explainer: Explainer): Message | undefined {
  switch (entry.what) {
    case 'refused': {
      const why = explainer.refusal(entry).sentence;
      return message(messages.refused, { store: explainer.nameOf(entry.storeId), why });
    }
    case 'scored':
      return undefined;
    case 'chosen':
      if (entry.storeIds.length === 0) return message(messages.nothing);
      return message(entry.direction === 'source' ? messages.gives : messages.takes, {
        stores: explainer.list(entry.storeIds.map(explainer.nameOf)),
      });
    case 'failed':
      return message(messages.failed, { why: message(failures[entry.code]) });
    case 'passed': {
      const template = passes[entry.code];
      return template === undefined ? undefined : message(template);
    }
  }
}
