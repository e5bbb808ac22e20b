/** Reports stores on one machine whose read pools together have more threads than the machine has cores. */

import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asMap, find } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { byMachine } from '../locations';
import { related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP, scalarSetting } from '../settings';

export const maxThreadsKey = 'readpool.unified.max-thread-count';
/**
 * The default size of TiKV's read pool, as a fraction of the cores. TiDB's documentation advises dividing the same
 * fraction among all stores of a machine.
 */
const defaultCoreShare = 0.8;
/** The smallest default size of the read pool. */
const minDefaultThreads = 4;

export const sharedReadPool: Rule = {
  code: 'tikv/shared-read-pool',
  severity: 'warning',
  title: tr('Several TiKV on one machine have more read threads than cores'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    let firstViolation: Violation | undefined;
    let machineCount = 0;
    for (const stores of byMachine(context.tikv)) {
      if (stores.length < 2 || stores[0].resources.cpuCores === undefined) continue;
      const unrestrictedStores = stores.filter(seesAllCores);
      const violation =
        unrestrictedStores.length < 2 ? undefined : oversubscriptionOf(cluster, unrestrictedStores);
      if (violation === undefined) continue;
      machineCount++;
      firstViolation ??= violation;
    }
    // Machines are usually alike, so one finding covers all of them.
    if (firstViolation !== undefined)
      yield { ...firstViolation, args: { ...firstViolation.args, machines: machineCount } };
  },
};

/**
 * Returns true if the process can use all cores: it has no NUMA binding, and its core count comes from the plan's
 * hardware and not from a quota in `resource_control`.
 */
function seesAllCores({ node, resources }: Instance): boolean {
  const map = asMap(node);
  return find(map, 'numa_node') === undefined && (resources.cpuCores ?? { origin: 'plan' }).origin === 'plan';
}

/** Reports the stores of one machine if they have more read threads than it has cores. */
function oversubscriptionOf(cluster: Cluster, stores: readonly Instance[]): Violation | undefined {
  const settings = stores.map((store) => scalarSetting(cluster, store, maxThreadsKey));
  const cores = stores[0]?.resources.cpuCores;
  const host = stores[0]?.host?.value ?? '';
  if (cores === undefined) return undefined;
  const threads = sum(settings.map((setting) => threadsOf(setting, cores.value)));
  const at = settings.find((setting) => setting !== undefined) ?? stores[0]?.head;
  if (threads <= cores.value || at === undefined) return undefined;
  return {
    at,
    template: messages.tooManyThreads,
    args: {
      host,
      count: stores.length,
      threads,
      cores: cores.value,
      each: advisedThreads(cores.value / stores.length),
    },
    related: [
      related(cores.at, tr('The cores.')),
      ...relatedForFirstFew(
        stores.filter(({ head }) => head !== at),
        ({ head, id }) => related(head, tr('{store}.'), { store: id }),
      ),
    ],
  };
}

/** Returns the advised size of the read pool of a store that has these cores for itself. */
export function advisedThreads(cores: number): number {
  // The small addend keeps a floating-point error from costing a whole thread.
  return Math.max(1, Math.floor(cores * defaultCoreShare + 1e-9));
}

/** Returns the size of a store's read pool: the configured one, or else the default. */
function threadsOf(setting: ScalarNode | undefined, cores: number): number {
  const configuredThreads = Number(setting?.text);
  return Number.isInteger(configuredThreads) && configuredThreads > 0
    ? configuredThreads
    : Math.max(minDefaultThreads, Math.floor(cores * defaultCoreShare));
}

const messages = {
  tooManyThreads: tr(
    'The {count} TiKV on {host} have {threads} threads for reads on {cores} cores. Set `readpool.unified.max-thread-count` to {each} each. Machines like this: {machines}.',
  ),
};
