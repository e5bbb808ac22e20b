/** Why a Region does not get what it wants, as a sentence that names the figures and the way out. */
import { type Message, message, type Template } from '../../../base/messages/message';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { Explainer } from '../explainer';
import type { Blocked, Reason } from '../want';
import { constraintsText, ruleName } from './constraints';
import { failures } from './failures';

const messages = {
  place: {
    en: 'PD finds no store for a peer of {rule}. {stores}: {why}.',
    'zh-cn': '{rule} 的副本无处放置。{stores}：{why}。',
  },
  nobodyFits: {
    en: '{rule} needs stores with {constraints}: {count} of them, and {found} of {all} fit. Give more stores such labels, or change the rule.',
    'zh-cn':
      '{rule} 要求 {count} 个满足 {constraints} 的 store，而 {all} 个中只有 {found} 个符合：请为更多 store 添加标签，或修改规则。',
  },
  exclusive: {
    en: '{rule} needs {count} stores, and may use {found} of {all}: the others have exclusive labels that it does not name.',
    'zh-cn': '{rule} 需要 {count} 个 store，而 {all} 个中只能使用 {found} 个：其余带有规则未指定的专属标签。',
  },
  fittingHaveOne: {
    en: 'All stores that fit {rule} ({constraints}) already have a peer of the Region. It needs another such store.',
    'zh-cn': '符合 {rule}（{constraints}）的 store 均已有该 Region 的副本：需要增加这样的 store。',
  },
  everyStore: {
    en: 'Every store already has a peer of the Region. Another copy needs another store.',
    'zh-cn': '每个 store 都已有该 Region 的副本：需要增加 store 才能再放副本。',
  },
  noLeader: {
    en: 'PD cannot repair a Region without a quorum. Bring its stores back, or use unsafe recovery if they are gone for good.',
    'zh-cn': 'PD 无法修复失去多数派的 Region。请恢复相关 store；若确定无法恢复，只能使用 unsafe recovery。',
  },
  halted: {
    en: 'Scheduling is halted (schedule.halt-scheduling): PD makes no operator at all.',
    'zh-cn': '调度已暂停（schedule.halt-scheduling）：PD 不会产生任何 operator。',
  },
  limitZero: {
    en: 'replica-schedule-limit is 0: PD’s checkers repair nothing.',
    'zh-cn': 'replica-schedule-limit 为 0：PD 的 checker 不做任何修复。',
  },
  noPd: {
    en: 'PD has lost its majority, so it makes no operators, however much room there is.',
    'zh-cn': 'PD 失去多数派：无论空间是否充足，都不会产生 operator。',
  },
  notYet: {
    en: 'A peer is down. PD replaces it only after its store has been silent for max-store-down-time.',
    'zh-cn': '有 peer 已 down，但其 store 的失联时间尚未达到 max-store-down-time：届时 PD 才会替换。',
  },
  failed: { en: 'PD cannot create the operator: {why}.', 'zh-cn': '无法生成 operator：{why}。' },
  unexplained: {
    en: 'PD’s checkers can do nothing while the Region’s peers are pending or down.',
    'zh-cn': '在其副本 pending 或 down 期间，PD 的 checker 无法进行任何操作。',
  },
  likewise: { en: '{stores} (and {count} more)', 'zh-cn': '{stores}（另有 {count} 个同样如此）' },
  replication: { en: 'max-replicas', 'zh-cn': 'max-replicas' },
} satisfies Record<string, Template>;

/** Stores that are named; more are only counted. */
const namedMost = 3;

export function reasonMessage(blocked: Blocked, explainer: Explainer): Message {
  const { reason, rule, stores } = blocked;
  if (reason in standing) return message(standing[reason as keyof typeof standing]);
  if (reason in failures)
    return message(messages.failed, { why: message(failures[reason as keyof typeof failures]) });
  if (rule !== undefined && (reason === 'label-constraint' || reason === 'fitting-have-one')) {
    const all = explainer.cluster.view.stores;
    const found = all.filter((store) => matchesConstraints(store, rule.labelConstraints)).length;
    const constraints = constraintsText(rule);
    const few = constraints === '' ? messages.exclusive : messages.nobodyFits;
    const template = reason === 'fitting-have-one' ? messages.fittingHaveOne : few;
    return message(template, {
      rule: ruleName(rule),
      count: rule.count,
      constraints,
      found,
      all: all.length,
    });
  }
  const sentences = stores.map(({ refusals }) =>
    refusals[0] === undefined ? '' : explainer.refusal(refusals[0]).sentence,
  );
  const [why = ''] = sentences;
  if (why === '') return message(messages.unexplained);
  const alike = stores.filter((_, at) => sentences[at] === why).slice(0, namedMost);
  const names = explainer.list(alike.map(({ storeId }) => explainer.nameOf(storeId)));
  const count = stores.length - alike.length;
  return message(messages.place, {
    rule: rule === undefined ? message(messages.replication) : ruleName(rule),
    stores: count === 0 ? names : message(messages.likewise, { stores: names, count }),
    why,
  });
}

/** Reasons that need no figures. */
export const standing = {
  'every-store-has-one': messages.everyStore,
  'no-leader': messages.noLeader,
  halted: messages.halted,
  'no-pd': messages.noPd,
  'replica-limit-zero': messages.limitZero,
  'not-down-long-enough': messages.notYet,
  unexplained: messages.unexplained,
} satisfies Partial<Record<Reason, Template>>;
