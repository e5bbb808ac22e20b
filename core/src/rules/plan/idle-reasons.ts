/** Why a key of a plan changes no answer. */
import type { Template } from '../../base/messages/message';

/** It is told only where the plan has the key. */
export interface IdleKey {
  /** Keys, and places in lists. */
  readonly path: readonly (string | number)[];
  readonly reason: Template;
  /** The key that the reason names. */
  readonly other?: string;
  /** A key beside it with which it does count. */
  readonly unless?: string;
}

export const reasons = {
  without: {
    en: '{key} changes no answer without {other}.',
    'zh-cn': '{key} 不影响任何结果：缺少 {other}。',
  },
  outranked: {
    en: '{key} changes no answer: it is overridden by {other}.',
    'zh-cn': '{key} 不影响任何结果：以 {other} 为准。',
  },
  onlyDesign: {
    en: '{key} changes no answer about this cluster: only `regionwise design` reads it.',
    'zh-cn': '{key} 不影响此集群的任何结果：只有 `regionwise design` 会读取它。',
  },
  notSized: {
    en: '{key} changes no answer: only the cores and memory of this component are counted.',
    'zh-cn': '{key} 不影响任何结果：该组件只统计 CPU 核数与内存。',
  },
  onlyTiKV: {
    en: '{key} changes no answer: it is used only for TiKV.',
    'zh-cn': '{key} 不影响任何结果：该值仅用于 TiKV。',
  },
  noTiflash: {
    en: '{key} changes no answer: the cluster has no TiFlash.',
    'zh-cn': '{key} 不影响任何结果：集群中没有 TiFlash。',
  },
  role: {
    en: '{key} changes no answer: the topology has no {name}.',
    'zh-cn': '{key} 不影响任何结果：拓扑中没有 {name}。',
  },
  s3: {
    en: '{key} changes no answer: the plan has no `backups`, and no TiFlash keeps its data in S3.',
    'zh-cn': '{key} 不影响任何结果：规划中没有 `backups`，也没有将数据存放在 S3 的 TiFlash。',
  },
  traffic: {
    en: '{key} changes no answer: no store has a label for its zone.',
    'zh-cn': '{key} 不影响任何结果：没有 store 带有可用区标签。',
  },
  compute: {
    en: '{key} changes no answer: there are no TiFlash Compute Nodes.',
    'zh-cn': '{key} 不影响任何结果：没有 TiFlash Compute Node。',
  },
  survive: {
    en: 'No store has a label {level}, so the answers are for the loss of one machine. Add the label, or name another level.',
    'zh-cn': '没有 store 带有标签 {level}，因此结果只针对单台机器失效。请添加该标签，或改用其他级别。',
  },
  level: {
    en: '{key} changes no answer: no store has a label {name}.',
    'zh-cn': '{key} 不影响任何结果：没有 store 带有标签 {name}。',
  },
  noServer: {
    en: '{key} changes no answer: no TiDB server is known to be in the zone {level}.',
    'zh-cn': '{key} 不影响任何结果：没有已知位于可用区 {level} 的 TiDB 节点。',
  },
  noQps: {
    en: '{key} changes no answer: the plan gives no queries (workload.qps).',
    'zh-cn': '{key} 不影响任何结果：规划没有给出查询量（workload.qps）。',
  },
  noCpu: {
    en: '{key} changes no answer without tidbCpu or tikvCpu, which were measured with it.',
    'zh-cn': '{key} 不影响任何结果：缺少同时测得的 tidbCpu 或 tikvCpu。',
  },
} as const satisfies Readonly<Record<string, Template>>;
