import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asSequence, scalarAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { findBelow } from '../../input/formats/keys';
import { labelOf } from '../locations';
import { related } from '../messages';
import type { Rule } from '../rule';
import { configMaps, onKubernetes } from '../settings';
import { insteadOfRejectLeader } from './instead-of-label-property';

export const labelProperty: Rule = {
  code: 'pd/label-property',
  severity: 'warning',
  onFragments: true,
  title: tr('label-property has been deprecated since v5.2'),
  check: function* (cluster, context) {
    const { value: version, at, origin: versionOrigin } = cluster.version;
    if (!atLeast(version, 'v5.2.0')) return;
    for (const map of configMaps(cluster, context, 'pd')) {
      for (const { pair, rest: propertyName } of findBelow(map, 'label-property')) {
        const unknownLabel = firstUnknownLabel(pair.value, cluster, context.tikv);
        yield {
          at: pair.key,
          severity: versionOrigin === 'default' ? 'information' : 'warning',
          template: unknownLabel === undefined ? messages.deprecated : messages.noStoreHasLabel,
          args: { property: propertyName, version, target: unknownLabel?.name ?? '' },
          related: [related(at, tr('The version.')), related(unknownLabel?.at, messages.target)],
          fixes: unknownLabel === undefined ? insteadOfRejectLeader(cluster, map) : [],
          tags: ['deprecated'],
        };
      }
    }
  },
};

const messages = {
  deprecated: tr(
    'label-property ({property}) has been deprecated since v5.2 ({version} here). Use a placement rule with the role follower for these stores.',
  ),
  noStoreHasLabel: tr(
    'label-property ({property}) names {target}, which no store has, so it has no effect. It has also been deprecated since v5.2. Use a placement rule.',
  ),
  target: tr('No store has this.'),
};

/**
 * Returns the first label that a property lists and that no store has. `labelList` is the property's value, a list of
 * maps with a `key` and a `value`. Returns undefined if the stores' labels are unknown.
 */
function firstUnknownLabel(
  labelList: YamlNode | undefined,
  cluster: Cluster,
  stores: readonly Instance[],
): { readonly name: string; readonly at: YamlNode } | undefined {
  if (onKubernetes(cluster) || stores.length === 0) return undefined;
  for (const item of asSequence(labelList)?.items ?? []) {
    const map = asMap(item);
    const key = scalarAt(map, 'key');
    const wanted = scalarAt(map, 'value');
    if (key === undefined || wanted === undefined || key.template || wanted.template) continue;
    if (stores.every((store) => labelOf(store, key.text)?.value !== wanted.text)) {
      return { name: `${key.text}=${wanted.text}`, at: key };
    }
  }
  return undefined;
}
