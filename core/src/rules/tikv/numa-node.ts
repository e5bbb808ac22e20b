import { groupBy } from '../../base/collections/maps';
import { rememberedEach, rememberedOver } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';
import { writtenIn } from '../tiup/instances';

export const numaNode: Rule = {
  code: 'tikv/numa-node',
  severity: 'error',
  title: tr('TiKV of one machine crowd one NUMA node'),
  perPlace: ['host'],
  check: function* (cluster, context) {
    if (!isTiUP(cluster) || bindings(context.tikv, '', bindingOf).every(({ length }) => length === 0)) return;
    for (const instances of context.byHost.all) {
      // A single instance cannot crowd a NUMA node, and only a plan can show that its node does not exist.
      if (instances.length === 1 && instances[0]?.resources.numaNodes === undefined) continue;
      yield* onMachine(instances);
    }
  },
};

const onMachine = rememberedOver((instances: readonly Instance[]): readonly Violation[] => {
  const bound = instances.flatMap(bindingOf);
  const found = crowded(bound);
  return [...missing(bound), ...(found === undefined ? [] : [found])];
});

interface Bound {
  readonly store: Instance;
  readonly at: ScalarNode;
  readonly nodes: readonly number[];
}

/** Returns a TiKV's NUMA binding as a list of one item, or an empty list. */
function bindingOf(store: Instance): readonly Bound[] {
  const at = store.role === 'tikv' ? writtenIn(asMap(store.node), 'numa_node') : undefined;
  const nodes = at === undefined ? [] : nodesOf(at.text.trim());
  return at === undefined || nodes.length === 0 ? unbound : [{ store, at, nodes }];
}

const bindings = rememberedEach<Instance, readonly Bound[]>();

/** An empty list that the instances without a binding share. */
const unbound: readonly Bound[] = [];

/** Parses NUMA node numbers in the syntax of `numactl`, such as `0,1` or `0-1`. */
function nodesOf(text: string): readonly number[] {
  if (!/^\d+(?:[-,]\d+)*$/.test(text)) return [];
  return text.split(',').flatMap((part) => {
    const [from = 0, to = from] = part.split('-').map(Number);
    return Array.from({ length: Math.min(Math.max(0, to - from + 1), 64) }, (_, step) => from + step);
  });
}

function* missing(bound: readonly Bound[]): Iterable<Violation> {
  for (const { store, at, nodes } of bound) {
    const { numaNodes } = store.resources;
    const last = Math.max(...nodes);
    if (numaNodes === undefined || last < numaNodes.value) continue;
    yield {
      at,
      template: messages.missing,
      args: { node: last, host: store.host?.value ?? '', count: numaNodes.value },
      related: [related(numaNodes.at, tr('The plan.'))],
    };
  }
}

/** Reports uneven bindings if each store is bound to one NUMA node. A machine with only one node is skipped. */
function crowded(bound: readonly Bound[]): Violation | undefined {
  const [first] = bound;
  if (first === undefined || bound.length < 2 || bound.some(({ nodes }) => nodes.length > 1))
    return undefined;
  const byNode = groupBy(bound, ({ nodes }) => nodes[0] ?? 0);
  const known = first.store.resources.numaNodes?.value;
  const sizes = [...byNode.values()].map(({ length }) => length);
  const least = byNode.size < (known ?? 2) ? 0 : Math.min(...sizes);
  const [node, crowd] = [...byNode].reduce((a, b) => (b[1].length > a[1].length ? b : a));
  const [one, ...others] = [...crowd].reverse();
  if (known === 1 || one === undefined || crowd.length - least < 2) return undefined;
  return {
    at: one.at,
    severity: 'information',
    template: messages.crowded,
    args: { count: crowd.length, all: bound.length, node, host: first.store.host?.value ?? '' },
    related: relatedAll(others, ({ at, store }) => related(at, messages.other, { store: store.id })),
  };
}

const messages = {
  crowded: tr(
    '{count} of {all} TiKV on {host} are bound to NUMA node {node}: they compete for it while the other nodes are idle. Spread them.',
  ),
  missing: tr(
    '{host} has {count} NUMA nodes in the plan, counted from 0: there is no node {node}, and TiKV does not start.',
  ),
  other: tr('{store}, too.'),
};
