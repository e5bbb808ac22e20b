import { tr } from '../../base/messages/message';
import { exceededLimits } from '../../input/formats/count-limits';
import type { Rule } from '../rule';

export const beyondLimit: Rule = {
  code: 'replicas/beyond-limit',
  severity: 'error',
  onFragments: true,
  title: tr('More replicas or Pods than Regionwise handles'),
  check: (cluster) => exceededLimits(cluster).map(({ at, message }) => ({ at, ...message })),
};
