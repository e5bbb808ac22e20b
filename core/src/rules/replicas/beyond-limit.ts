import { exceededLimits } from '../../input/formats/count-limits';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

const topology = (replicas: number) =>
  exampleTopology({ pdConfig: [`replication.max-replicas: ${replicas}`] });

export const beyondLimit: Rule = {
  code: 'replicas/beyond-limit',
  severity: 'error',
  onFragments: true,
  title: {
    en: 'More replicas or Pods than Regionwise handles',
    'zh-cn': '副本数或 Pod 数超出 Regionwise 的上限',
  },
  why: {
    en: 'A number this large is usually a typing mistake. Until you lower it, Regionwise runs no other rule on the cluster, and the other commands refuse it.',
    'zh-cn': '这么大的数值通常是笔误。调小之前，Regionwise 不会对该集群运行其他规则，其他命令也会拒绝处理。',
  },
  sources: ['Regionwise: docs/reference/limits.md'],
  example: { bad: topology(333), good: topology(3) },
  check: (cluster) => exceededLimits(cluster).map(({ at, message }) => ({ at, ...message })),
};
