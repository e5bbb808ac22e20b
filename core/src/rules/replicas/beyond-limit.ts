import { tr } from '../../base/messages/message';
import { exceededLimits } from '../../input/formats/count-limits';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

const topology = (replicas: number) =>
  exampleTopology({ pdConfig: [`replication.max-replicas: ${replicas}`] });

export const beyondLimit: Rule = {
  code: 'replicas/beyond-limit',
  severity: 'error',
  onFragments: true,
  title: tr('More replicas or Pods than Regionwise handles'),
  why: tr(
    'A number this large is usually a typing mistake. Until you lower it, Regionwise runs no other rule on the cluster, and the other commands refuse it.',
  ),
  sources: ['Regionwise: docs/reference/limits.md'],
  example: { bad: topology(333), good: topology(3) },
  check: (cluster) => exceededLimits(cluster).map(({ at, message }) => ({ at, ...message })),
};
