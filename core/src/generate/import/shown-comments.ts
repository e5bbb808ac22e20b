/** Writes the comments that record what the sources showed and did not show. `input/formats/shown.ts` reads them. */

import { groupBy } from '../../base/collections/maps';
import { type Language, tr, translate } from '../../base/messages/message';
import { commentLine } from '../../base/text/edit/render';
import { isWorse, stateOfWord, type Unseen, unseenWords } from '../../input/cluster/shown';
import type { ImportedNode } from '../../input/import/inventory';
import { type Found, hasSetting, isGone } from './merge';

const about = tr(
  'The import could not see these. Each is unknown until this file or a dump in the folder state gives it.',
);

/** Returns the facts that no source gives, and that a topology would otherwise fill with defaults. */
export function unseenIn(found: Found): Unseen[] {
  const { dumps, namespace, nodes } = found;
  const has = (role: string) => nodes.some(({ component }) => component === role);
  // The labels of a Pod with a machine come from its Node, so they are not store labels.
  const hasStoreLabels =
    dumps.some(({ kind }) => kind === 'stores') ||
    nodes.some(({ labels = {}, machine }) => machine === undefined && Object.keys(labels).length > 0);
  const isUnseen: Record<Unseen, boolean> = {
    'max-replicas': !hasSetting(found, 'max-replicas'),
    'location-labels': !hasSetting(found, 'location-labels'),
    'store-labels': !hasStoreLabels,
    pd: !has('pd'),
    tidb: !has('tidb'),
    'pod-spec': namespace !== undefined,
  };
  return unseenWords.filter((word) => isUnseen[word]);
}

/** Returns the comment lines for the top of the file. */
export function shownLines(found: Found, language: Language): string[] {
  const unseen = unseenIn(found);
  const byRole = groupBy(
    found.nodes.filter((node) => !isGone(node)),
    ({ component }) => component,
  );
  const seen = (['pd', 'tidb', 'tikv', 'tiflash'] as const).filter((role) =>
    byRole.get(role)?.every(({ state }) => stateOfWord(state) !== undefined),
  );
  const leader = found.nodes.find(({ isLeader }) => isLeader);
  return [
    ...(unseen.length === 0
      ? []
      : [commentLine(translate(about, language)), `# regionwise: unknown=${unseen.join(',')}`]),
    ...(seen.length === 0 ? [] : [`# regionwise: seen-states=${seen.join(',')}`]),
    ...(leader === undefined ? [] : [`# regionwise: pd-leader=${leader.address}`]),
  ];
}

/**
 * Returns the state comment for a node that is not up, or an empty list. A state that a dump already has is omitted,
 * so that a newer dump can change it. `pod` is the Pod's name in the manifest.
 */
export function stateComments({ state: word = '', dumpedState }: ImportedNode, pod?: string): string[] {
  const state = stateOfWord(word);
  if (!isWorse(state, 'Up') || !isWorse(state, dumpedState)) return [];
  const plain = word.replace(/[^\w :/.-]/g, '');
  const value = /^\S+$/.test(plain) ? plain : `"${plain || state}"`;
  return [commentLine(`regionwise: ${pod === undefined ? '' : `pod=${pod} `}state=${value}`)];
}
