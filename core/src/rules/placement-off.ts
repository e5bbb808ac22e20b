/** Reports placement rules and policies that PD rejects because placement rules are switched off. */
import { tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import { related } from './messages';
import { ruleSets, type SetKind } from './placement-sets';
import type { Violation } from './rule';

const messages = {
  off: tr(
    'enable-placement-rules is false in {path}: PD refuses these. Remove the setting there; it is on by default.',
  ),
  running: tr(
    'PD has placement rules switched off, and refuses these. Switch them on with `pd-ctl config placement-rules enable`.',
  ),
  setting: tr('It is switched off here.'),
} as const;

/** Reports one violation for each file, because PD rejects everything in it. */
export function* rulesOff(cluster: Cluster, kind: SetKind): Generator<Violation> {
  const { enablePlacementRules } = cluster.replication;
  if (enablePlacementRules.value || enablePlacementRules.at === undefined) return;
  const seen = new Set<string>();
  for (const { policy, rules } of ruleSets(cluster, kind)) {
    const at = policy?.at ?? rules[0]?.at;
    if (at === undefined || seen.has(at.block.path)) continue;
    seen.add(at.block.path);
    yield {
      at,
      template: enablePlacementRules.origin === 'state' ? messages.running : messages.off,
      args: { path: enablePlacementRules.at.block.path },
      related: [related(enablePlacementRules.at, messages.setting)],
    };
  }
}
