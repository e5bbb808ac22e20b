import { groupBy } from '../../base/collections/maps';
import { type Template, tr } from '../../base/messages/message';
import type { TopologyKey } from '../../input/cluster/pod-set';
import { choiceFix, related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { nearestStandardLabel } from './node-labels';
import { podSetsOf } from './pod-sets';

/**
 * The real Node label for each short name. A short name in a spread constraint or an anti-affinity is a mistake,
 * because TiDB Operator translates short names only in PD's location labels.
 */
const nodeLabelByShortName: Readonly<Record<string, string>> = {
  host: 'kubernetes.io/hostname',
  hostname: 'kubernetes.io/hostname',
  node: 'kubernetes.io/hostname',
  zone: 'topology.kubernetes.io/zone',
  az: 'topology.kubernetes.io/zone',
  region: 'topology.kubernetes.io/region',
};

export const spreadKey: Rule = {
  code: 'k8s/spread-key',
  severity: 'warning',
  title: tr('A spread over a label that no Node has'),
  onFragments: true,
  check: function* (cluster) {
    const schedulings = podSetsOf(cluster).map(({ scheduling }) => scheduling);
    const spreadKeys = schedulings.flatMap(({ spread }) => spread);
    const antiAffinityKeys = schedulings.flatMap(({ avoided }) => avoided ?? []);
    const nodes = cluster.kubernetes?.nodes;
    const isMissing = ({ topologyKey }: TopologyKey) => !nodes?.some(({ labels }) => labels.has(topologyKey));
    yield* checkTopologyKeys(spreadKeys.filter(isMissing), messages.inSpread);
    yield* checkTopologyKeys(antiAffinityKeys.filter(isMissing), messages.inAntiAffinity);
  },
};

const messages = {
  inSpread: tr(
    'Nodes do not have the label {key} unless you set it, and without it all these Pods stay Pending. Use {meant}.',
  ),
  inAntiAffinity: tr(
    'Nodes do not have the label {key} unless you set it, and without it this anti-affinity has no effect. Use {meant}.',
  ),
};

/** Reports each topology key that is a short name or a misspelt standard label. */
function* checkTopologyKeys(keys: readonly TopologyKey[], template: Template): Generator<Violation> {
  // A cluster-wide constraint appears once for each component, so remove the duplicates.
  const distinctKeys = [...new Map(keys.map((key) => [key.at, key])).values()];
  for (const [key, [first, ...others]] of groupBy(distinctKeys, ({ topologyKey }) => topologyKey)) {
    const meant = Object.hasOwn(nodeLabelByShortName, key)
      ? nodeLabelByShortName[key]
      : nearestStandardLabel(key);
    if (meant === undefined) continue;
    const edits = [first, ...others].map(({ at }) => ({ at, newText: meant }));
    yield {
      at: first.at,
      template,
      args: { key, meant },
      related: relatedForFirstFew(others, ({ at }) => related(at, tr('Here too.'))),
      fixes: choiceFix(tr('Change it to {meant}'), { meant }, edits),
    };
  }
}
