/** Reports a level in `objectives.rebuild` that the cluster does not have. */

import { fixTo } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { intendedLevel, unknownRebuiltLevel } from '../../input/formats/schema/intended-word';
import type { Rule } from '../rule';

export const unknownLevel: Rule = {
  code: 'plan/unknown-level',
  severity: 'error',
  title: tr('The level to rebuild is not one of the cluster’s'),
  check: function* (cluster, { plan }) {
    const { rebuild } = plan?.objectives ?? {};
    const problem = unknownRebuiltLevel(rebuild, cluster);
    if (problem === undefined || rebuild?.at === undefined) return;
    const { at } = rebuild;
    const meant = intendedLevel(rebuild, cluster);
    yield { at, ...problem, fixes: meant === undefined ? [] : [fixTo(at, meant)] };
  },
};
