import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { type RuleContext, ruleContext } from '../context';
import { related } from '../messages';
import type { Rule } from '../rule';
import { scalarSetting } from '../settings';
import { disaggregatedNodes } from './disaggregation';

export const s3SharedRoot: Rule = {
  code: 'tiflash/s3-shared-root',
  severity: 'error',
  title: tr('Two clusters in one place on S3'),
  check: function* (own, context) {
    const mine = placeOf(own, context);
    if (mine === undefined) return;
    for (const other of context.clusters) {
      if (other === own || isSameCluster(own, other)) continue;
      const theirs = placeOf(other, ruleContext(other, context.clusters));
      if (theirs === undefined || mine.service !== theirs.service) continue;
      if (!mine.root.startsWith(theirs.root) && !theirs.root.startsWith(mine.root)) continue;
      yield {
        at: mine.at,
        template: tr(
          'Cluster {other} ({path}) uses the same place on S3 (bucket {bucket}): each treats the files of the other as garbage. Give every cluster its own root.',
        ),
        args: { other: other.name, path: other.path, bucket: mine.bucket },
        related: [related(theirs.at, tr('The other cluster.'))],
      };
    }
  },
};

interface S3Place {
  /** The endpoint and the bucket. */
  readonly service: string;
  readonly bucket: string;
  /** The root with a trailing slash, so that `/shop` is not a prefix of `/shop-2`. */
  readonly root: string;
  readonly at: ScalarNode;
}

function placeOf(of: Cluster, context: RuleContext): S3Place | undefined {
  const [first] = disaggregatedNodes(of, context);
  if (first === undefined) return undefined;
  const value = (key: string) => {
    const scalar = scalarSetting(of, first.instance, `storage.s3.${key}`);
    return scalar?.template || /[{}<>]/.test(scalar?.text ?? '') ? undefined : scalar;
  };
  const [endpoint, bucket, root] = [value('endpoint'), value('bucket'), value('root')];
  if (endpoint === undefined || bucket === undefined || root === undefined) return undefined;
  const host = endpoint.text.toLowerCase().replace(/^https?:\/\/|\/+$/g, '');
  const path = root.text.replace(/^\/+|\/+$/g, '');
  return {
    service: `${host}/${bucket.text}`,
    bucket: bucket.text,
    root: path === '' ? '' : `${path}/`,
    at: root,
  };
}

/** Returns true if two files describe one cluster, such as a topology and its `meta.yaml`, or an old and a new version. */
function isSameCluster(a: Cluster, b: Cluster): boolean {
  const onKubernetes = a.kubernetes !== undefined && b.kubernetes !== undefined;
  if (onKubernetes) return a.name === b.name && a.kubernetes?.namespace === b.kubernetes?.namespace;
  const machines = new Set(a.instances.map(({ host, id }) => host?.value ?? id));
  return b.instances.some(({ host, id }) => machines.has(host?.value ?? id));
}
