/** What an answer takes for granted of where the copies are, a sentence each. */
import { assumedFill } from '../../base/facts/assumed-fill';
import { type Language, message, render, type Template } from '../../base/messages/message';
import { percent } from '../../model/results/percent';
import type { RulePart } from './copies/rule-parts';
import { spreadOf } from './copies/steady';
import { countedMax } from './matrix';
import { type AddAssumption, listed, nameOf } from './messages';
import type { SurvivalModel, SurvivalModels } from './model';
import { ruleWords } from './rule-text';

const messages = {
  classes: {
    en: 'Data under {names} is answered separately, each kind as if all data were under it. The levels \
above are for the other data.',
    'zh-cn':
      '受 {names} 约束的数据单独给出结果，每类都按所有数据均受其约束推算；各级别的结果适用于其余数据。',
  },
  learners: {
    en: 'Learners have no vote in a quorum, and lost data is not restored from them.',
    'zh-cn': 'learner 不参与多数派投票，丢失的数据也不能从 learner 恢复。',
  },
  witnesses: {
    en: 'A witness votes and holds no data.',
    'zh-cn': 'witness 参与投票但不保存数据。',
  },
  sample: {
    en: 'Shares are counted over {count} sample Regions, placed by PD’s rules and balanced by its region \
scores: the error is at most ± {spread}. The range covers all such placements.',
    'zh-cn':
      '比例按 {count} 个样本 Region 统计，由 PD 的规则放置并按其 region score 均衡：比例为一半时误差约 {spread}，其余更小。范围为此类放置可能达到的上下界。',
  },
  byCounts: {
    en: 'Each store has as large a part of the sample as its count of Regions in the dump gives it.',
    'zh-cn': '各 store 在样本中的占比与转储中其 Region 数量的占比一致。',
  },
  stuck: {
    en: 'About {share} of the Regions have copies closer together than necessary. PD looks only at the \
copy that is nearest to the others, and does not improve such a Region. How many there are depends on how \
the cluster grew; the range covers any number.',
    'zh-cn':
      '约 {share} 的 Region 的副本彼此过近：PD 只检查与其他副本最近的那一个，因此不会调整这类 Region。其比例取决于集群的成长过程，范围已包含各种可能。',
  },
  equalDisks: {
    en: 'Disks are assumed to be equal: not all of their sizes are known.',
    'zh-cn': '假设各磁盘容量相同：并非所有容量都已知。',
  },
  fill: {
    en: 'It is not known how full the disks are. {fill} is assumed, and the shares of unequal disks depend \
on it.',
    'zh-cn': '磁盘使用率未知：假设为 {fill}；容量不同的磁盘的数据占比取决于此。',
  },
  counted: {
    en: 'Shares are counted over the {count} Regions of the dump, by their peers and roles.',
    'zh-cn': '比例为精确统计：按转储中 {count} 个 Region 的 peer 与角色计算。',
  },
  sampled: {
    en: 'There are more than {max} domains of {level}. One pair is counted for all pairs in equivalent places.',
    'zh-cn': '{level} 超过 {max} 个：位置相同的故障对只统计其中一个，代表其余。',
  },
  down: {
    en: 'Already failed, and counted as failed in every case: {stores}.',
    'zh-cn': '已经故障，在每种故障中都计为不可用：{stores}。',
  },
  settled: {
    en: 'Shares are averages over the placements that PD arrives at, with disks of equal size. The range \
covers all such placements.',
    'zh-cn':
      '比例为 PD 调度稳定后各种放置方式的期望值，并假设各磁盘大小相同；范围为这些放置方式可能达到的上下界。',
  },
  uneven: {
    en: 'Failure domains have unequal numbers of stores, so the shares are approximate: PD is assumed to \
balance the stores as far as the isolation of copies allows.',
    'zh-cn':
      '各故障域的 store 数量不等，因此期望值为近似值：假设 PD 在不降低副本隔离的前提下均衡各 store 的使用量。',
  },
  loadsUnknown: {
    en: 'Unequal domains are nested, so the range covers everything that isolation allows, however full \
the stores are.',
    'zh-cn': '不等的故障域相互嵌套，因此范围为副本隔离所允许的结果，不考虑各 store 的使用量。',
  },
  inexact: {
    en: 'Labels are missing or differ in case, and finer labels repeat, so the places do not nest. The \
shares are approximate, and the range covers any placement.',
    'zh-cn':
      '部分标签缺失或仅大小写不同，且更细级别的标签值重复，PD 判断的远近不构成嵌套关系：期望值为近似值，范围为任意放置可能的结果。',
  },
  nowhere: {
    en: 'Ignored, because no store matches it: {rule}. PD refuses such a rule when it is set. If a rule \
loses its last store later, its copies are missing, and balance-region moves no Region under it.',
    'zh-cn':
      '没有 store 满足“{rule}”，此处不予考虑：PD 会拒绝设置这样的规则；若规则在设置之后才失去最后一个满足条件的 store，则其副本一直缺失，balance-region 也不会移动受其约束的 Region。',
  },
  placed: {
    en: 'Only {placed} of {replicas} copies of a Region have a place, even without a failure.',
    'zh-cn': '即使没有故障，每个 Region 的 {replicas} 个副本也只能放置 {placed} 个。',
  },
} satisfies Record<string, Template>;

/** Where the copies of one class of data are taken to be. */
export function placementAssumptions(model: SurvivalModel, language: Language): string[] {
  const lines: string[] = [];
  const note: AddAssumption = (template, args = {}) => lines.push(render(message(template, args), language));
  notePlacement(model, note, language);
  return lines;
}

export function noteClasses({ main, others }: SurvivalModels, note: AddAssumption, language: Language): void {
  const parts = [main, ...others].flatMap((model) => model.parts);
  const names = others.flatMap(({ data }) => data.names);
  if (names.length > 0) note(messages.classes, { names: listed(names, language) });
  if (parts.some(({ votes }) => !votes)) note(messages.learners);
  if (parts.some(({ hasData }) => !hasData)) note(messages.witnesses);
}

/** Where the Regions are: counted from a dump or a sample, or expected. */
export function notePlacement(model: SurvivalModel, note: AddAssumption, language: Language): void {
  const { cluster, parts, copysets, down, where, levels, nowhere } = model;
  if (where.stores.length === 0) return;
  for (const rule of nowhere) note(messages.nowhere, { rule: ruleWords(rule) });
  const { regions } = cluster;
  const steady = model.steady();
  if (copysets !== undefined && regions !== undefined) {
    note(messages.counted, { count: regions.count });
    for (const { level, domains } of levels) {
      if (domains.length > countedMax) note(messages.sampled, { level, max: countedMax });
    }
  } else if (steady !== undefined) {
    note(messages.sample, { count: steady.count, spread: percent(spreadOf(steady, 0.5, 1), language) });
    if (model.hasCounts) note(messages.byCounts);
    if (steady.stuckShare > 0) note(messages.stuck, { share: percent(steady.stuckShare, language) });
    if (model.disks === 'equal') note(messages.equalDisks);
    if (model.disks === 'assumed') note(messages.fill, { fill: percent(assumedFill.mid, language) });
  } else {
    note(messages.settled);
    const isKnown = ({ spreads, tree, placed }: RulePart) => spreads.areLoadsKnown(tree.root.shape, placed);
    if (!parts.every(({ spreads, tree, placed }) => spreads.isEven(tree.root.shape, placed))) {
      note(messages.uneven);
    }
    if (!parts.every(isKnown)) note(messages.loadsUnknown);
  }
  if (copysets === undefined && !parts.every(({ tree }) => tree.exact)) note(messages.inexact);
  if (down.size > 0) {
    const names = [...down].flatMap((index) => nameOf(where.stores[index]));
    note(messages.down, { stores: listed(names, language) });
  }
  const placed = Math.min(model.placed, steady?.fewest ?? model.placed);
  const { replicas } = model;
  if (placed < replicas && !model.labelsUnknown) note(messages.placed, { placed, replicas });
}
