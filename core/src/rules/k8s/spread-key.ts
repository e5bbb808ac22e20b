import { groupBy } from '../../base/collections/maps';
import { nearest } from '../../base/findings/nearest';
import { type Template, tr } from '../../base/messages/message';
import type { TopologyKey } from '../../input/cluster/pod-set';
import { choiceFix, related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { podSetsOf } from './pod-sets';

/** The Node label for each short name. TiDB Operator translates short names only in PD's location labels. */
const meantBy: Readonly<Record<string, string>> = {
  host: 'kubernetes.io/hostname',
  hostname: 'kubernetes.io/hostname',
  node: 'kubernetes.io/hostname',
  zone: 'topology.kubernetes.io/zone',
  az: 'topology.kubernetes.io/zone',
  region: 'topology.kubernetes.io/region',
};

/** The standard location labels of Nodes. Source: kubernetes.io/docs/reference/labels-annotations-taints. */
const places = [
  'kubernetes.io/hostname',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
];

export const spreadKey: Rule = {
  code: 'k8s/spread-key',
  severity: 'warning',
  title: tr('A spread over a label that no Node has'),
  onFragments: true,
  check: function* (cluster) {
    const all = podSetsOf(cluster).map(({ scheduling }) => scheduling);
    const spreadBy = all.flatMap(({ spread }) => spread);
    const avoidedBy = all.flatMap(({ avoided }) => avoided ?? []);
    yield* strangeKeys(spreadBy, messages.pending);
    yield* strangeKeys(avoidedBy, messages.together);
  },
};

const messages = {
  pending: tr(
    'Nodes do not have the label {key} unless you set it, and without it all these Pods stay Pending. Use {meant}.',
  ),
  together: tr(
    'Nodes do not have the label {key} unless you set it, and without it this anti-affinity has no effect. Use {meant}.',
  ),
};

function* strangeKeys(keys: readonly TopologyKey[], template: Template): Generator<Violation> {
  // A cluster-wide constraint appears once for each component, so remove the duplicates.
  const written = [...new Map(keys.map((key) => [key.at, key])).values()];
  for (const [key, [first, ...others]] of groupBy(written, ({ topologyKey }) => topologyKey)) {
    const meant = Object.hasOwn(meantBy, key) ? meantBy[key] : misspelt(key);
    if (meant === undefined) continue;
    const edits = [first, ...others].map(({ at }) => ({ at, newText: meant }));
    yield {
      at: first.at,
      template,
      args: { key, meant },
      related: relatedAll(others, ({ at }) => related(at, tr('Here too.'))),
      fixes: choiceFix(tr('Change it to {meant}'), { meant }, edits),
    };
  }
}

/** Returns the standard label nearest to an unknown key under `kubernetes.io/`. Other keys may be custom labels. */
function misspelt(key: string): string | undefined {
  if (places.includes(key) || !/^(?:[\w.-]+\.)?kubernetes\.io\//.test(key)) return undefined;
  return nearest(key, places);
}
