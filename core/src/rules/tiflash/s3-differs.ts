/** Reports Write and Compute Nodes whose S3 endpoint, bucket or root differs from that of most other nodes. */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import type { ScalarNode } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { choiceFix, related } from '../messages';
import type { Rule } from '../rule';
import { onKubernetes, scalarSetting } from '../settings';
import { disaggregatedNodes, type TiFlashNode } from './disaggregation';

export const s3Differs: Rule = {
  code: 'tiflash/s3-differs',
  severity: 'error',
  onFragments: true,
  title: tr('TiFlash nodes of one cluster with different S3 locations'),
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    const nodes = disaggregatedNodes(cluster, context);
    for (const key of ['endpoint', 'bucket', 'root']) {
      const values = valuesOf(cluster, nodes, `storage.s3.${key}`);
      const commonValue = mostFrequent(values);
      const reportedValues = new Set<ScalarNode>();
      for (const { node, scalar } of values) {
        if (commonValue === undefined || sameText(scalar, commonValue) || reportedValues.has(scalar))
          continue;
        reportedValues.add(scalar);
        const args = {
          store: node.instance.id,
          key: `storage.s3.${key}`,
          value: scalar.text,
          usual: commonValue.text,
        };
        yield {
          at: scalar,
          template: messages.differs,
          args,
          related: [related(commonValue, messages.usual, args)],
          fixes: onKubernetes(cluster)
            ? []
            : choiceFix(messages.set, args, replaceScalar(scalar, commonValue.text)),
        };
      }
    }
  },
};

const messages = {
  differs: tr(
    '{store} has {key} {value}, other nodes of the cluster have {usual}: Compute Nodes will not find what Write Nodes put on S3. Use one value for all.',
  ),
  usual: tr('The value of the others.'),
  set: tr('Change it to {usual}'),
};

/** The value of one setting on one node. */
interface NodeSetting {
  readonly node: TiFlashNode;
  readonly scalar: ScalarNode;
}

function valuesOf(cluster: Cluster, nodes: readonly TiFlashNode[], path: string): readonly NodeSetting[] {
  return nodes.flatMap((node) => {
    const scalar = scalarSetting(cluster, node.instance, path);
    return scalar === undefined || scalar.text === '' || scalar.template ? [] : [{ node, scalar }];
  });
}

/** Removes leading and trailing slashes, so that `/shop/` equals `/shop`. */
function trimSlashes(text: string): string {
  return text.replace(/^\/+|\/+$/g, '');
}

function sameText(a: ScalarNode, b: ScalarNode): boolean {
  return trimSlashes(a.text) === trimSlashes(b.text);
}

function mostFrequent(values: readonly NodeSetting[]): ScalarNode | undefined {
  const groups = [...groupBy(values, ({ scalar }) => trimSlashes(scalar.text)).values()];
  return groups.sort((a, b) => b.length - a.length)[0]?.[0].scalar;
}
