/**
 * Finds the loads of a cluster that are guesses, and describes the cluster with each of them at its low end. A shortage
 * is proved only if it remains there. The low end of a query's CPU time is that of sysbench, and the low end of the other
 * files on a disk is nothing.
 */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { GuessedLoad } from '../../base/facts/guessed-loads';
import { queryRoles } from '../../base/facts/query-costs';
import type { Role } from '../../base/facts/roles';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Description } from '../description/describe';
import { storesOnSameDisk } from '../description/stores';
import { withFigures } from '../description/with-stores';
import { storeDisks } from '../disks/account/store-disks';
import type { Resource } from '../results/resource';
import { demandOf, withForecast } from '../sizing/demand';
import { isCpuGuessed } from '../sizing/measured/query-class';

/**
 * Returns the guesses that may excuse a shortage. A proposal that removes nodes must show that the rest is enough, so the
 * loads of those nodes are left out.
 */
export const guessedLoadsOf = remembered((described: Description): readonly GuessedLoad[] => {
  const { subject } = described.demand;
  const { today = subject.cluster } = subject.cluster.proposed ?? {};
  const keepsNodes = (role: Role) => countOf(subject.cluster, role) >= countOf(today, role);
  const guessesCpu = queryRoles.filter(
    (role) => subject.workload.knowsQueries && isCpuGuessed(subject, role),
  );
  return [
    ...guessesCpu.filter(keepsNodes),
    ...(areOtherFilesGuessed(described) && keepsNodes('tikv') ? (['other-files'] as const) : []),
  ];
});

function countOf({ instances }: Cluster, role: Role): number {
  return instances.filter((instance) => instance.role === role).length;
}

/** Returns true if the stores' disks hold an estimate for the files of other components, and nothing has measured any. */
function areOtherFilesGuessed(described: Description): boolean {
  if (described.colocated.size === 0 || described.demand.subject.plan === undefined) return false;
  const disks = [...storeDisks(described).values()];
  return disks.some(({ otherBytes }) => otherBytes > 0) && !disks.some((disk) => disk.isOtherMeasured);
}

/**
 * Returns the guess that a use of `resource` rests on, if any. `scope` names a role or a place. Processes share the cores of
 * a machine, so the CPU of any scope may rest on the guess for another role.
 */
export function guessedLoadIn(
  described: Description,
  resource: Resource,
  scope: string,
): GuessedLoad | undefined {
  const loads = guessedLoadsOf(described).filter(
    (load) => resource === (load === 'other-files' ? 'disk-space' : 'cpu'),
  );
  const role = described.nodes.find(({ id }) => id === scope)?.role ?? scope;
  return loads.find((load) => load === role) ?? loads[0];
}

/** Returns the cluster with all its guesses at their low ends. Its nodes are the same objects, and it has no guess left. */
export const atLowEnd = remembered((described: Description): Description => {
  const atLowEnds = guessedLoadsOf(described);
  const { source, demand } = described;
  const { subject } = demand;
  if (atLowEnds.length === 0) return described;
  const lowered = (plan: Plan | undefined) => plan && { ...plan, atLowEnds };
  const low: Description = {
    ...described,
    source: { ...source, plan: lowered(source.plan) },
    demand: withForecast(demandOf({ ...subject, plan: lowered(subject.plan) }), demand.forecast),
  };
  return atLowEnds.includes('other-files') ? withoutColocatedBytes(low) : low;
});

function withoutColocatedBytes(described: Description): Description {
  return withFigures({ ...described, colocated: new Map() }, (describedStore) => {
    const sharers = storesOnSameDisk(described.stores, describedStore);
    const freedBytes = sum(sharers.map(({ node }) => described.colocated.get(node.id)?.bytes ?? 0));
    // The free space stops at 0, so a disk may get back less than the guess.
    const unusedBytes = describedStore.store.capacityBytes - sum(sharers.map(({ store }) => store.usedBytes));
    const availableBytes = Math.max(
      0,
      Math.min(describedStore.store.availableBytes + freedBytes, unusedBytes),
    );
    return freedBytes === 0 ? {} : { availableBytes, averageAvailableBytes: availableBytes };
  });
}
