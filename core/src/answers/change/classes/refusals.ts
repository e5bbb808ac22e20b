/**
 * Checks each changed key against its change class. The class says how the key can be changed on a running cluster:
 * online, by a restart, by a special procedure, or never. Impossible changes are refused, and keys without a known
 * class are listed.
 */

import { type Template, tr } from '../../../base/messages/message';
import type { ImmutabilityReason } from '../../../input/schemas/changes/change-class';
import { immutabilityExplanations, procedureExplanations } from '../../../input/schemas/changes/words';
import type { Difference } from '../../../model/difference/difference';
import { isPersistedByPd, type SettingChange } from '../../../model/difference/settings';
import { isPartOfApiSwitch } from '../procedures/api-version';
import { switchRefusal } from '../procedures/ticdc-architecture';
import type { Phase, RefusalKind } from '../runbook';
import { keysByHazard } from './hazards';

const newCluster = tr(
  'Keep {subject} as it is. Or create a new cluster with the new value, and bring the data over by export and import (Dumpling, TiDB Lightning).',
);

const newNodes = tr(
  'Keep {subject} as it is. To change it, scale out new nodes with the new value, then scale in the old ones.',
);

/** What to do instead, for each reason why a value can never change. */
const alternatives: Readonly<Record<ImmutabilityReason, Template>> = {
  bootstrap: newCluster,
  format: newCluster,
  files: newNodes,
  identity: newNodes,
  blobs: tr(
    'Set rocksdb.defaultcf.titan.blob-run-mode to fallback. Switch Titan off by hand once compaction has removed all blob files.',
  ),
  peers: tr(
    'Keep it as it is, or change it by hand in a maintenance window, as TiDB’s documentation describes it.',
  ),
};

function refusalFor(reason: ImmutabilityReason): RefusalKind {
  return { reason: immutabilityExplanations[reason], instead: alternatives[reason] };
}

/** Returns true if the setting is fixed only for existing nodes, by their files or identity. New nodes may differ. */
function bindsOnlyItsNode({ changeClass }: SettingChange): boolean {
  return changeClass?.how === 'never' && ['files', 'blobs', 'identity'].includes(changeClass.because);
}

/**
 * Returns two kinds of setting:
 * - `settings`: those that change on existing nodes.
 * - `inherited`: shared settings that only new nodes receive. They matter only if they must be equal on all nodes, and
 *   there are old nodes of the same role.
 */
function settingsToCheck({ before, settings, inherited, switchesTiflash }: Difference): SettingChange[] {
  // `switchesTiflash` means that all old TiFlash nodes are replaced.
  const hasOldNodesOfRole = ({ role }: SettingChange) =>
    before.instances.some((instance) => instance.role === role) && !(role === 'tiflash' && switchesTiflash);
  return [
    ...settings,
    ...inherited.filter((setting) => hasOldNodesOfRole(setting) && !bindsOnlyItsNode(setting)),
  ];
}

/**
 * Refuses the settings and fields that can never change, and any unsupported switch of TiKV's API version. Other
 * changes that need a special procedure are handled in the folder `procedures`.
 */
export const refuseByClass: Phase = (runbook) => {
  for (const setting of settingsToCheck(runbook.difference)) {
    const { changeClass, key, at } = setting;
    if (isPartOfApiSwitch(setting, runbook.difference)) continue;
    if (changeClass?.how === 'never') runbook.refuse(refusalFor(changeClass.because), key, {}, at);
    const ticdcRefusal = switchRefusal(setting, runbook.difference);
    if (ticdcRefusal !== undefined) runbook.refuse(ticdcRefusal, key, {}, at);
    if (changeClass?.how === 'procedure' && changeClass.procedure === 'api-version')
      runbook.refuse(
        { reason: procedureExplanations[changeClass.procedure], instead: newCluster },
        key,
        {},
        at,
      );
  }
  // Fields that TiUP itself refuses, and cluster-wide fields such as `pd_mode`, are refused in impossible.ts.
  for (const { changeClass, name, instance, isEditable, at } of runbook.difference.fields) {
    if (changeClass?.how === 'never' && isEditable && instance !== undefined)
      runbook.refuse(refusalFor(changeClass.because), name, {}, at);
  }
  // For a change in a Kubernetes manifest, `way` is the change class, and `what` is `unknown` if no safe procedure is
  // known.
  for (const { way, what, path, at } of runbook.difference.manifests) {
    if (way?.how === 'never' && what === 'unknown')
      runbook.refuse(refusalFor(way.because), path.join('.'), {}, at);
  }
};

/** Returns the changed keys for which the catalogue of settings does not say whether the change is safe. */
export function unclassifiedKeys(difference: Difference): string[] {
  // No procedure is known for changing the S3 bucket of only some TiFlash nodes, so that counts as unclassified. A
  // change for all nodes never gets here, because it is treated as a replacement of the nodes.
  const isUnclassified = ({ changeClass }: SettingChange) =>
    changeClass === undefined ||
    (changeClass.how === 'procedure' && changeClass.procedure === 'tiflash-bucket');
  // The settings that PD persists need no class, because pd-ctl sets them online.
  const settings = settingsToCheck(difference).filter(
    (setting) => isUnclassified(setting) && !isPersistedByPd(setting),
  );
  return [
    ...new Set([...settings.map(({ key }) => key), ...(keysByHazard(difference).get('unknown') ?? [])]),
  ];
}
