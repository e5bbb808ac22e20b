/**
 * Checks the `numa_node` of TiKV instances: the NUMA node must exist, and the stores of a machine should be spread
 * evenly.
 */

import { groupBy } from '../../base/collections/maps';
import { rememberedEach, rememberedOver } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';
import { writtenScalarAt } from '../tiup/instances';

export const numaNode: Rule = {
  code: 'tikv/numa-node',
  severity: 'error',
  onFragments: true,
  title: tr('TiKV of one machine crowd one NUMA node'),
  varyingArgs: ['host'],
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    // Skip the check if no store sets `numa_node`. The empty string is an unused cache key.
    const hasNoBindings = mapBindingsCached(context.tikv, '', bindingOf).every(({ length }) => length === 0);
    if (hasNoBindings) return;
    for (const instances of context.byHost.all) {
      // A single instance cannot crowd a NUMA node. Its binding can be checked only if the plan gives the number of
      // NUMA nodes.
      if (instances.length === 1 && instances[0]?.resources.numaNodes === undefined) continue;
      yield* checkMachine(instances);
    }
  },
};

/** Returns the violations of one machine. They are cached while its instances are unchanged. */
const checkMachine = rememberedOver((instances: readonly Instance[]): readonly Violation[] => {
  const bindingsOf = (...roles: string[]) =>
    instances.filter(({ role }) => roles.includes(role)).flatMap(bindingOf);
  const bindings = bindingsOf('tikv');
  const crowding = crowdedNodeViolation(bindings, bindingsOf('tidb', 'tiflash'));
  return [...missingNodeViolations(bindings), ...(crowding === undefined ? [] : [crowding])];
});

/** A store with the NUMA nodes that it is bound to. `at` is its `numa_node` value. */
interface NumaBinding {
  readonly store: Instance;
  readonly at: ScalarNode;
  readonly nodes: readonly number[];
}

/** Returns an instance's NUMA binding as a list of one item, or an empty list. */
function bindingOf(store: Instance): readonly NumaBinding[] {
  const at = writtenScalarAt(asMap(store.node), 'numa_node');
  const nodes = at === undefined ? [] : parseNumaNodes(at.text.trim());
  return at === undefined || nodes.length === 0 ? noBindings : [{ store, at, nodes }];
}

/** Maps a list of instances to their bindings, with a cache. */
const mapBindingsCached = rememberedEach<Instance, readonly NumaBinding[]>();

/** An empty list that the instances without a binding share. */
const noBindings: readonly NumaBinding[] = [];

/** Parses NUMA node numbers in the syntax of `numactl`, such as `0,1` or `0-1`. */
function parseNumaNodes(text: string): readonly number[] {
  if (!/^\d+(?:[-,]\d+)*$/.test(text)) return [];
  return text.split(',').flatMap((part) => {
    const [from = 0, to = from] = part.split('-').map(Number);
    return Array.from({ length: Math.min(Math.max(0, to - from + 1), 64) }, (_, step) => from + step);
  });
}

/** Reports each binding to a NUMA node that the plan's machine does not have. */
function* missingNodeViolations(bindings: readonly NumaBinding[]): Iterable<Violation> {
  for (const { store, at, nodes } of bindings) {
    const { numaNodes } = store.resources;
    const highestNode = Math.max(...nodes);
    if (numaNodes === undefined || highestNode < numaNodes.value) continue;
    yield {
      at,
      template: messages.missing,
      args: { node: highestNode, host: store.host?.value ?? '', count: numaNodes.value },
      related: [related(numaNodes.at, tr('Set here in the plan file.'))],
    };
  }
}

/**
 * Reports the fullest NUMA node if it has at least two stores more than the emptiest has stores and `neighbours`.
 * Skips a machine if one of its stores is bound to several NUMA nodes, or if the plan gives it only one NUMA node.
 */
function crowdedNodeViolation(
  bindings: readonly NumaBinding[],
  neighbours: readonly NumaBinding[],
): Violation | undefined {
  const [first] = bindings;
  if (first === undefined || bindings.length < 2 || bindings.some(({ nodes }) => nodes.length > 1))
    return undefined;
  const byNode = groupBy(bindings, ({ nodes }) => nodes[0] ?? 0);
  const numaNodeCount = first.store.resources.numaNodes?.value;
  const boundNodes = [...bindings, ...neighbours].flatMap(({ nodes }) => nodes);
  const counts = [...groupBy(boundNodes, (node) => node).values()].map(({ length }) => length);
  // If nothing is bound to some NUMA node, the minimum is 0. Unless the plan says otherwise, a machine has two.
  const minCount = counts.length < (numaNodeCount ?? 2) ? 0 : Math.min(...counts);
  const [fullestNode, fullestBindings] = [...byNode].reduce((a, b) => (b[1].length > a[1].length ? b : a));
  const [lastBinding, ...others] = [...fullestBindings].reverse();
  if (numaNodeCount === 1 || lastBinding === undefined || fullestBindings.length - minCount < 2)
    return undefined;
  return {
    at: lastBinding.at,
    severity: 'information',
    template: messages.crowded,
    args: {
      count: fullestBindings.length,
      all: bindings.length,
      node: fullestNode,
      host: first.store.host?.value ?? '',
    },
    related: relatedForFirstFew(others, ({ at, store }) => related(at, messages.other, { store: store.id })),
  };
}

const messages = {
  crowded: tr(
    '{count} of {all} TiKV on {host} are bound to NUMA node {node}: they compete for it while another node has less to do. Spread them.',
  ),
  missing: tr(
    '{host} has {count} NUMA nodes in the plan file, counted from 0: there is no node {node}, and TiKV does not start.',
  ),
  other: tr('{store}, too.'),
};
