/** Reports components on Kubernetes whose version differs from the rest of the cluster. */

import { parseVersion } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { scalarAt } from '../../base/text/tree/walk';
import type { Role } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { podSetsOf, podSetting } from '../k8s/pod-sets';
import { related } from '../messages';
import type { Rule } from '../rule';

/** The roles that are released together. TiProxy has its own versions. */
const rolesReleasedTogether: readonly Role[] = [
  'pd',
  'tikv',
  'tidb',
  'tiflash',
  'ticdc',
  'tso',
  'scheduling',
];

export const skew: Rule = {
  code: 'versions/skew',
  severity: 'warning',
  title: tr('Components of different versions'),
  onFragments: true,
  check: function* (cluster) {
    const sets = podSetsOf(cluster, ...rolesReleasedTogether).filter(({ instances }) => instances.length > 0);
    const reference = referenceVersionOf(sets);
    if (reference === undefined) return;
    const reportedVersions = new Set<ScalarNode>();
    for (const set of sets) {
      const versionNode = versionOf(set);
      if (versionNode === undefined || versionNode === reference || reportedVersions.has(versionNode))
        continue;
      const [setVersion, referenceVersion] = [parseVersion(versionNode.text), parseVersion(reference.text)];
      if (setVersion === undefined || referenceVersion === undefined) continue;
      const isSameMinor =
        setVersion.major === referenceVersion.major && setVersion.minor === referenceVersion.minor;
      if (isSameMinor && setVersion.patch === referenceVersion.patch) continue;
      reportedVersions.add(versionNode);
      yield {
        at: versionNode,
        severity: isSameMinor ? 'information' : 'warning',
        template: tr(
          '{name} is {version}, and the others are {usual}. Different versions may run together only during an upgrade. Use one version for all.',
        ),
        args: { name: set.name, version: versionNode.text, usual: reference.text },
        related: [related(reference, tr('The version of the others.'))],
        topic: 'versions/skew',
      };
    }
  },
};

/** Returns the version of a set of Pods: its own, or else the cluster's. Returns undefined for a template placeholder. */
function versionOf(set: PodSet): ScalarNode | undefined {
  const version = podSetting(set, 'version');
  return version?.template ? undefined : version;
}

/** Returns the cluster-wide version, or else the most common version among the sets. A tie goes to TiKV's version. */
function referenceVersionOf(sets: readonly PodSet[]): ScalarNode | undefined {
  const clusterVersion = sets
    .map(({ spec }) => scalarAt(spec, 'version'))
    .find((version) => version !== undefined);
  if (clusterVersion !== undefined) return clusterVersion;
  const candidates = [...sets.filter(({ role }) => role === 'tikv'), ...sets].flatMap(
    (set) => versionOf(set) ?? [],
  );
  const countSetsWith = (text: string) => sets.filter((set) => versionOf(set)?.text === text).length;
  return candidates.sort((a, b) => countSetsWith(b.text) - countSetsWith(a.text))[0];
}
