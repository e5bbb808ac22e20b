/**
 * Refuses the changes that the class of a setting or field forbids, and lists the changed keys without a class. A
 * class says how a value can change in a running cluster.
 */

import { type Template, tr } from '../../../base/messages/message';
import type { Dependence } from '../../../input/schemas/changes/change-class';
import { dependenceWords, procedureWords } from '../../../input/schemas/changes/words';
import type { Difference } from '../difference/difference';
import { isPersisted, type SettingChange } from '../difference/settings';
import { isOfApiSwitch } from '../procedures/api-version';
import type { Phase, RefusalKind } from '../runbook';

const newCluster = tr(
  'Keep it as it is, or create a new cluster with it and bring the data over by export and import (Dumpling, TiDB Lightning).',
);

const newNodes = tr(
  'Keep it as it is. To change it, scale out new nodes with the new value, then scale in the old ones.',
);

const waysOut: Readonly<Record<Dependence, Template>> = {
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

function because(dependence: Dependence): RefusalKind {
  return { reason: dependenceWords[dependence], instead: waysOut[dependence] };
}

/** Returns true if only a node's own files or identity forbid the change, so a new node may have the new value. */
function bindsOnlyItsNode({ way }: SettingChange): boolean {
  return way?.how === 'never' && ['files', 'blobs', 'identity'].includes(way.because);
}

/** Returns the changed settings of the nodes that stay, and those in which new nodes would differ from their old peers. */
function judgedSettings({ before, settings, inherited, switchesTiflash }: Difference): SettingChange[] {
  const hasPeers = ({ role }: SettingChange) =>
    before.instances.some((one) => one.role === role) && !(role === 'tiflash' && switchesTiflash);
  return [...settings, ...inherited.filter((one) => hasPeers(one) && !bindsOnlyItsNode(one))];
}

/** Refuses settings and fields by their class. Procedures other than the API version are judged in `procedures`. */
export const refuseByClass: Phase = (book) => {
  for (const setting of judgedSettings(book.difference)) {
    const { way, key, at } = setting;
    if (isOfApiSwitch(setting, book.difference)) continue;
    if (way?.how === 'never') book.refuse(because(way.because), key, {}, at);
    if (way?.how === 'procedure' && way.procedure === 'api-version')
      book.refuse({ reason: procedureWords[way.procedure], instead: newCluster }, key, {}, at);
  }
  // Fields that TiUP itself refuses, and `pd_mode`, are refused elsewhere.
  for (const { way, name, instance, isEditable, at } of book.difference.fields) {
    if (way?.how === 'never' && isEditable && instance !== undefined)
      book.refuse(because(way.because), name, {}, at);
  }
  for (const { way, what, path, at } of book.difference.manifests) {
    if (way?.how === 'never' && what === 'unknown') book.refuse(because(way.because), path.join('.'), {}, at);
  }
};

/** Returns the changed keys for which the catalogue does not say how they can change. */
export function unclassifiedKeys(difference: Difference): string[] {
  // A move to another bucket replaces all TiFlash nodes. A bucket change that remains here affects only some nodes.
  const isOpen = ({ way }: SettingChange) =>
    way === undefined || (way.how === 'procedure' && way.procedure === 'tiflash-bucket');
  const unknown = judgedSettings(difference).filter((one) => isOpen(one) && !isPersisted(one));
  const fields = difference.fields.filter(({ isDoubtful }) => isDoubtful);
  return [...new Set([...unknown.map(({ key }) => key), ...fields.map(({ name }) => name)])];
}
