/** Reports two clusters whose TiFlash nodes use the same directory on S3, or one directory inside the other. */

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
  title: tr('Two clusters with the same S3 location'),
  check: function* (cluster, context) {
    const directory = s3DirectoryOf(cluster, context);
    if (directory === undefined) return;
    for (const other of context.clusters) {
      if (other === cluster || isSameCluster(cluster, other)) continue;
      const otherDirectory = s3DirectoryOf(other, ruleContext(other, context.clusters));
      if (otherDirectory === undefined || directory.bucketAddress !== otherDirectory.bucketAddress) continue;
      if (!directory.root.startsWith(otherDirectory.root) && !otherDirectory.root.startsWith(directory.root))
        continue;
      yield {
        at: directory.at,
        template: tr(
          'Cluster {other} ({path}) uses the same S3 location (bucket {bucket}): each treats the files of the other as garbage. Give every cluster its own root.',
        ),
        args: { other: other.name, path: other.path, bucket: directory.bucket },
        related: [related(otherDirectory.at, tr('The other cluster.'))],
      };
    }
  },
};

/** The directory on S3 in which a cluster's TiFlash keeps its data. */
interface S3Directory {
  /** The endpoint and the bucket, as `host/bucket`. */
  readonly bucketAddress: string;
  readonly bucket: string;
  /** The root with a trailing slash, so that `/shop` is not a prefix of `/shop-2`. */
  readonly root: string;
  /** The YAML value of `storage.s3.root`. */
  readonly at: ScalarNode;
}

/**
 * Returns the S3 directory of the first Write or Compute Node. Returns undefined if a setting is missing or a
 * placeholder.
 */
function s3DirectoryOf(cluster: Cluster, context: RuleContext): S3Directory | undefined {
  const [first] = disaggregatedNodes(cluster, context);
  if (first === undefined) return undefined;
  const s3Setting = (key: string) => {
    const scalar = scalarSetting(cluster, first.instance, `storage.s3.${key}`);
    return scalar?.template || /[{}<>]/.test(scalar?.text ?? '') ? undefined : scalar;
  };
  const [endpoint, bucket, root] = [s3Setting('endpoint'), s3Setting('bucket'), s3Setting('root')];
  if (endpoint === undefined || bucket === undefined || root === undefined) return undefined;
  const host = endpoint.text.toLowerCase().replace(/^https?:\/\/|\/+$/g, '');
  const path = root.text.replace(/^\/+|\/+$/g, '');
  return {
    bucketAddress: `${host}/${bucket.text}`,
    bucket: bucket.text,
    root: path === '' ? '' : `${path}/`,
    at: root,
  };
}

/** Returns true if two files describe one cluster, such as a topology and its `meta.yaml`, or an old and a new version. */
function isSameCluster(a: Cluster, b: Cluster): boolean {
  const areBothOnKubernetes = a.kubernetes !== undefined && b.kubernetes !== undefined;
  if (areBothOnKubernetes) return a.name === b.name && a.kubernetes?.namespace === b.kubernetes?.namespace;
  // Outside Kubernetes, two files describe one cluster if they share a machine.
  const machines = new Set(a.instances.map(({ host, id }) => host?.value ?? id));
  return b.instances.some(({ host, id }) => machines.has(host?.value ?? id));
}
