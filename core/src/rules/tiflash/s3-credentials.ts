/** Reports S3 credentials that are written in plain text in TiFlash's configuration. */

import { tr, trAs } from '../../base/messages/message';
import { removePair } from '../../base/text/edit/edit';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { choiceFix, related, relatedForFirstFew } from '../messages';
import type { Edit, Rule } from '../rule';
import { configMaps, onKubernetes } from '../settings';
import { disaggregatedNodes, settingPairsOf } from './disaggregation';

const credentialKeys = ['storage.s3.access_key_id', 'storage.s3.secret_access_key'] as const;

const removeTitle = tr(
  'Remove the credentials here; set S3_ACCESS_KEY_ID and S3_SECRET_ACCESS_KEY where TiFlash runs',
);

export const s3Credentials: Rule = {
  code: 'tiflash/s3-credentials',
  severity: 'warning',
  onFragments: true,
  title: tr('S3 credentials in plain text'),
  check: function* (cluster, context) {
    const nodes = disaggregatedNodes(cluster, context);
    const pairs = credentialKeys.flatMap((path) => settingPairsOf(cluster, nodes, path));
    const secretPairs = pairs.filter(mayBeRealSecret);
    const [first, ...others] = secretPairs;
    if (first === undefined) return;
    yield {
      at: first.key,
      template: tr(
        'The file contains S3 credentials in plain text. Take them from the environment instead: S3_ACCESS_KEY_ID and S3_SECRET_ACCESS_KEY override the file.',
      ),
      related: relatedForFirstFew(others, ({ key }) => related(key, trAs('plain text', 'Here too.'))),
      fixes: choiceFix(removeTitle, {}, removalEdits(cluster, context, secretPairs)),
    };
  },
};

/** Returns true if the value could be a real secret, and is not empty, a placeholder or a template. */
function mayBeRealSecret(pair: Pair): boolean {
  const scalar = asScalar(pair.value);
  return scalar !== undefined && scalar.text !== '' && !scalar.template && !/[{}<>]/.test(scalar.text);
}

/**
 * Returns edits that remove the pairs from a TiUP topology. There are none for a Kubernetes manifest, for a map in
 * flow style (`{…}`), or if a map would become empty.
 */
function removalEdits(cluster: Cluster, context: RuleContext, pairs: readonly Pair[]): Edit[] {
  if (onKubernetes(cluster)) return [];
  const roots = configMaps(cluster, context, 'tiflash');
  const edits: Edit[] = [];
  for (const pair of pairs) {
    const map = roots.map((root) => mapContaining(root, pair)).find((found) => found !== undefined);
    const hasOtherPairs = map?.pairs.some((other) => !pairs.includes(other)) ?? false;
    if (map === undefined || map.flow || !hasOtherPairs) return [];
    edits.push(...removePair(map, pair));
  }
  return edits;
}

/** Returns the map that holds a pair, at any depth. */
function mapContaining(map: MapNode, pair: Pair): MapNode | undefined {
  if (map.pairs.includes(pair)) return map;
  for (const { value } of map.pairs) {
    const found = value?.kind === 'map' ? mapContaining(value, pair) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}
