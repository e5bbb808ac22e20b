/** Reports placement rules and policies that PD rejects because placement rules are switched off. */
import { tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import { related } from './messages';
import { ruleSets, type SetKind } from './placement-sets';
import type { Violation } from './rule';

const messages = {
  offInFile: tr(
    'enable-placement-rules is false in {path}: PD refuses these. Remove the setting there; it is on by default.',
  ),
  offInRunningPd: tr(
    'PD has placement rules switched off, and refuses these. Switch them on with `pd-ctl config placement-rules enable`.',
  ),
  setting: tr('It is switched off here.'),
} as const;

/** Reports one violation for each file, because PD rejects every rule or policy in the file. */
export function* rulesOff(cluster: Cluster, kind: SetKind): Generator<Violation> {
  const { enablePlacementRules } = cluster.replication;
  if (enablePlacementRules.value || enablePlacementRules.at === undefined) return;
  const reportedFiles = new Set<string>();
  for (const { policy, rules } of ruleSets(cluster, kind)) {
    const at = policy?.at ?? rules[0]?.at;
    if (at === undefined || reportedFiles.has(at.block.path)) continue;
    reportedFiles.add(at.block.path);
    yield {
      at,
      // The origin `state` means that the value comes from a dump of the running PD.
      template: enablePlacementRules.origin === 'state' ? messages.offInRunningPd : messages.offInFile,
      args: { path: enablePlacementRules.at.block.path },
      related: [related(enablePlacementRules.at, messages.setting)],
    };
  }
}
