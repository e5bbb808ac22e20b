/** Says where the copies are before any placement rule is set. */

import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { PdRule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import { labelValue } from '../../engines/placement/store/label';
import type { Cluster } from '../../input/cluster/cluster';
import { failedCopyBounds, rulePart } from './copies/rule-parts';
import { levelsMax, replicasMax } from './model';

/**
 * Returns a function that bounds a Region's copies on the stores which match all given rules. The copies are placed by
 * PD's default rule, as they are before any other rule is set.
 */
export function defaultCopyBounds({ replication }: Cluster, stores: readonly Store[]) {
  const locationsFor = (levels: readonly string[], isolationIndex: number) => ({
    levels,
    isolationIndex,
    values: stores.map((store) => levels.map((level) => labelValue(store, level))),
    machines: stores.map(({ id }) => `${id}`),
    tags: stores.map(() => ''),
  });
  return (rule: PdRule, other = rule) => {
    const defaultRule = {
      ...rule,
      count: Math.min(replication.maxReplicas.value, replicasMax),
      labelConstraints: [],
      locationLabels: replication.locationLabels.value.slice(0, levelsMax),
      isolationLevel: '',
    };
    const matching = stores.flatMap((store, index) =>
      [rule, other].every(({ labelConstraints }) => matchesConstraints(store, labelConstraints)) ? index : [],
    );
    return failedCopyBounds(rulePart(defaultRule, stores, locationsFor, false), new Set(matching), false);
  };
}
