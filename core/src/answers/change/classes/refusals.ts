/** What the class of a setting or a field forbids, and what has no class. */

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

/** A new node has no files yet, and nobody knows it. */
function bindsOnlyItsNode({ way }: SettingChange): boolean {
  return way?.how === 'never' && ['files', 'blobs', 'identity'].includes(way.because);
}

/** Those of nodes that stay, and those with which new nodes would join old ones of their role. */
function judgedSettings({ before, settings, inherited, switchesTiflash }: Difference): SettingChange[] {
  const hasPeers = ({ role }: SettingChange) =>
    before.instances.some((one) => one.role === role) && !(role === 'tiflash' && switchesTiflash);
  return [...settings, ...inherited.filter((one) => hasPeers(one) && !bindsOnlyItsNode(one))];
}

/** A setting with another procedure than that of the API version is judged in `procedures`. */
export const refuseByClass: Phase = (book) => {
  for (const setting of judgedSettings(book.difference)) {
    const { way, key, at } = setting;
    if (isOfApiSwitch(setting, book.difference)) continue;
    if (way?.how === 'never') book.refuse(because(way.because), key, {}, at);
    if (way?.how === 'procedure' && way.procedure === 'api-version')
      book.refuse({ reason: procedureWords[way.procedure], instead: newCluster }, key, {}, at);
  }
  // What TiUP itself refuses, and `pd_mode`, have refusals of their own.
  for (const { way, name, instance, isEditable, at } of book.difference.fields) {
    if (way?.how === 'never' && isEditable && instance !== undefined)
      book.refuse(because(way.because), name, {}, at);
  }
  for (const { way, what, path, at } of book.difference.manifests) {
    if (way?.how === 'never' && what === 'unknown') book.refuse(because(way.because), path.join('.'), {}, at);
  }
};

/** The changed settings of which the catalogue does not say how they change. */
export function unclassifiedKeys(difference: Difference): string[] {
  // A move to another bucket replaces all of TiFlash. What is left here changes the place for only some nodes.
  const isOpen = ({ way }: SettingChange) =>
    way === undefined || (way.how === 'procedure' && way.procedure === 'tiflash-bucket');
  const unknown = judgedSettings(difference).filter((one) => isOpen(one) && !isPersisted(one));
  const fields = difference.fields.filter(({ isDoubtful }) => isDoubtful);
  return [...new Set([...unknown.map(({ key }) => key), ...fields.map(({ name }) => name)])];
}
