/** Defines the control for the copies of each Region. Its value is written by the edit `replicas N`. */

import { message, tr, verbatim } from '../../base/messages/message';
import { voterCount } from '../../model/description/classes';
import { describeCluster } from '../../model/description/describe';
import type { Proposal } from '../../workspace/proposal/proposal';
import type { ControlDefinition } from './control-definition';
import { ownedByTiUP } from './refusals';

const label = tr('Replicas');

/** Returns the control. Its value is the number of voters in `classes[0]`, the data under the cluster's default rules. */
export function replicasControl({ cluster, plan }: Proposal): ControlDefinition {
  const { classes, standings } = describeCluster(cluster, plan);
  return {
    key: 'replicas',
    label,
    present: standings.replicas === 'unknown' ? undefined : voterCount(classes[0]?.rules ?? []),
    defaultValue: 3,
    steps: () => [1, 3, 5, 7],
    print: (count) => message(verbatim(String(count))),
    refusal: ownedByTiUP(cluster),
  };
}
