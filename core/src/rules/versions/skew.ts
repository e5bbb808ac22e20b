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
const released: readonly Role[] = ['pd', 'tikv', 'tidb', 'tiflash', 'ticdc', 'tso', 'scheduling'];

export const skew: Rule = {
  code: 'versions/skew',
  severity: 'warning',
  title: tr('Components of different versions'),
  onFragments: true,
  check: function* (cluster) {
    const sets = podSetsOf(cluster, ...released).filter(({ instances }) => instances.length > 0);
    const usual = usualVersion(sets);
    if (usual === undefined) return;
    const places = new Set<ScalarNode>();
    for (const set of sets) {
      const at = versionOf(set);
      if (at === undefined || at === usual || places.has(at)) continue;
      const [own, other] = [parseVersion(at.text), parseVersion(usual.text)];
      if (own === undefined || other === undefined) continue;
      const isNear = own.major === other.major && own.minor === other.minor;
      if (isNear && own.patch === other.patch) continue;
      places.add(at);
      yield {
        at,
        severity: isNear ? 'information' : 'warning',
        template: tr(
          '{name} is {version}, and the others are {usual}. Different versions may run together only during an upgrade. Use one version for all.',
        ),
        args: { name: set.name, version: at.text, usual: usual.text },
        related: [related(usual, tr('The version of the others.'))],
        topic: 'versions/skew',
      };
    }
  },
};

/** Returns the version of a set of Pods: its own, or else the cluster's. Returns undefined for a template placeholder. */
function versionOf(set: PodSet): ScalarNode | undefined {
  const own = podSetting(set, 'version');
  return own?.template ? undefined : own;
}

/** Returns the cluster's version if it has one, or else the most common version among the sets. TiKV's wins a tie. */
function usualVersion(sets: readonly PodSet[]): ScalarNode | undefined {
  const shared = sets.map(({ spec }) => scalarAt(spec, 'version')).find((at) => at !== undefined);
  if (shared !== undefined) return shared;
  const stated = [...sets.filter(({ role }) => role === 'tikv'), ...sets].flatMap(
    (set) => versionOf(set) ?? [],
  );
  const count = (text: string) => sets.filter((set) => versionOf(set)?.text === text).length;
  return stated.sort((a, b) => count(b.text) - count(a.text))[0];
}
