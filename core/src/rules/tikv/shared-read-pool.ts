import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asMap, find } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { byMachine } from '../locations';
import { related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP, scalarSetting } from '../settings';

const key = 'readpool.unified.max-thread-count';
/** TiKV's default read threads as a fraction of the cores. The documentation gives all TiKV of a machine the same share. */
const share = 0.8;
const least = 4;

export const sharedReadPool: Rule = {
  code: 'tikv/shared-read-pool',
  severity: 'warning',
  title: tr('TiKV of one machine, each with threads for all of it'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    let first: Violation | undefined;
    let machines = 0;
    for (const stores of byMachine(context.tikv)) {
      if (stores.length < 2 || stores[0].resources.cpuCores === undefined) continue;
      const free = stores.filter(seesAllCores);
      const found = free.length < 2 ? undefined : oversubscribed(cluster, free);
      if (found === undefined) continue;
      machines++;
      first ??= found;
    }
    // Machines are usually alike, so one finding covers all of them.
    if (first !== undefined) yield { ...first, args: { ...first.args, machines } };
  },
};

/** Returns true unless a quota in `resource_control` or a NUMA binding limits the cores of the process. */
function seesAllCores({ node, resources }: Instance): boolean {
  const map = asMap(node);
  return find(map, 'numa_node') === undefined && (resources.cpuCores ?? { origin: 'plan' }).origin === 'plan';
}

function oversubscribed(cluster: Cluster, stores: readonly Instance[]): Violation | undefined {
  const settings = stores.map((store) => scalarSetting(cluster, store, key));
  const cores = stores[0]?.resources.cpuCores;
  const host = stores[0]?.host?.value ?? '';
  if (cores === undefined) return undefined;
  const threads = sum(settings.map((each) => threadsOf(each, cores.value)));
  const at = settings.find((each) => each !== undefined) ?? stores[0]?.head;
  if (threads <= cores.value || at === undefined) return undefined;
  const each = Math.max(1, Math.floor((cores.value * share) / stores.length));
  return {
    at,
    template: messages.known,
    args: { host, count: stores.length, threads, cores: cores.value, each },
    related: [
      related(cores.at, tr('The cores.')),
      ...relatedAll(
        stores.filter(({ head }) => head !== at),
        ({ head, id }) => related(head, tr('{store}.'), { store: id }),
      ),
    ],
  };
}

function threadsOf(setting: ScalarNode | undefined, cores: number): number {
  const own = Number(setting?.text);
  return Number.isInteger(own) && own > 0 ? own : Math.max(least, Math.floor(cores * share));
}

const messages = {
  known: tr(
    'The {count} TiKV on {host} have {threads} threads for reads on {cores} cores. Set `readpool.unified.max-thread-count` to {each} each. Machines like this: {machines}.',
  ),
};
