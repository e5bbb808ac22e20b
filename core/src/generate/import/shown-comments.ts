/**
 * Writes the `# regionwise:` comments of an imported topology, which record what the sources showed and did not show.
 * `input/formats/shown.ts` reads them.
 */

import { groupBy } from '../../base/collections/maps';
import { type Language, tr, translate } from '../../base/messages/message';
import { commentLine } from '../../base/text/edit/render';
import { isWorse, notInPd, stateOfWord, type Unseen, unseenWords } from '../../input/cluster/shown';
import type { ImportedNode } from '../../input/import/inventory';
import { hasSetting, isTombstoneNode, type MergedImport } from './merge';

const unknownFactsNote = tr(
  'The import could not see these. Each is unknown until this file or a dump in the folder state gives it.',
);

/** Returns the facts that no source gives. Unless they are marked as unknown, they would get default values. */
export function unseenIn(merged: MergedImport): Unseen[] {
  const { showsLabels, namespace, nodes } = merged;
  const hasRole = (role: string) => nodes.some(({ component }) => component === role);
  // The labels of a node with a known `machine` do not count as store labels. Such a node is a Pod, and its labels
  // may come from its Kubernetes Node.
  const hasStoreLabels =
    showsLabels ||
    nodes.some(({ labels = {}, machine }) => machine === undefined && Object.keys(labels).length > 0);
  const isUnseen: Record<Unseen, boolean> = {
    'max-replicas': !hasSetting(merged, 'max-replicas'),
    'location-labels': !hasSetting(merged, 'location-labels'),
    'store-labels': !hasStoreLabels,
    stores: merged.hasOnlySomeStores,
    pd: !hasRole('pd'),
    tidb: !hasRole('tidb'),
    'pod-spec': namespace !== undefined,
  };
  return unseenWords.filter((word) => isUnseen[word]);
}

/**
 * Returns the comment lines for the top of the file: the unknown facts, the roles for which the state of every node
 * was seen, the Tombstones that TiUP still lists, and PD's leader.
 */
export function sourceRecordLines(merged: MergedImport, language: Language): string[] {
  const unseen = unseenIn(merged);
  const byRole = groupBy(
    merged.nodes.filter((node) => !isTombstoneNode(node)),
    ({ component }) => component,
  );
  const rolesWithStates = (['pd', 'tidb', 'tikv', 'tiflash'] as const).filter((role) =>
    byRole.get(role)?.every(({ state }) => state === notInPd || stateOfWord(state) !== undefined),
  );
  const tombstones = merged.nodes.flatMap((node) =>
    isTombstoneNode(node) && (node.deployDir || !node.dumpedState) ? node.address : [],
  );
  const leader = merged.nodes.find(({ isLeader }) => isLeader);
  return [
    ...(unseen.length === 0
      ? []
      : [commentLine(translate(unknownFactsNote, language)), `# regionwise: unknown=${unseen.join(',')}`]),
    ...(rolesWithStates.length === 0 ? [] : [`# regionwise: seen-states=${rolesWithStates.join(',')}`]),
    ...(tombstones.length === 0 ? [] : [commentLine(`regionwise: tombstones=${tombstones.join(',')}`)]),
    ...(leader === undefined ? [] : [`# regionwise: pd-leader=${leader.address}`]),
  ];
}

/**
 * Returns the state comment for a node that is not up, or an empty list. If a saved dump has the same state or a worse
 * one, the comment is omitted so that a newer dump can change the state. `pod` is the Pod's name in the manifest.
 */
export function stateComments({ state: word = '', dumpedState }: ImportedNode, pod?: string): string[] {
  const state = stateOfWord(word);
  const isNews = word === notInPd ? dumpedState === undefined : isWorse(state, dumpedState ?? 'Up');
  if (!isNews) return [];
  const safeWord = word.replace(/[^\w :/.-]/g, '');
  const value = /^\S+$/.test(safeWord) ? safeWord : `"${safeWord || state}"`;
  return [commentLine(`regionwise: ${pod === undefined ? '' : `pod=${pod} `}state=${value}`)];
}
