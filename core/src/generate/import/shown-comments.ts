/** The comments that keep what the sources showed, and what they did not. `input/formats/shown.ts` reads them. */

import { groupBy } from '../../base/collections/maps';
import { type Language, tr, translate } from '../../base/messages/message';
import { commentLine } from '../../base/text/edit/render';
import { isWorse, stateOfWord, type Unseen, unseenWords } from '../../input/cluster/shown';
import type { ImportedNode } from '../../input/import/inventory';
import { type Found, hasSetting, isGone } from './merge';

const about = tr(
  'The import could not see these. Each is unknown until this file or a dump in the folder state gives it.',
);

/** What no source gives, and a topology would leave to a default. */
export function unseenIn(found: Found): Unseen[] {
  const { dumps, namespace, nodes } = found;
  const has = (role: string) => nodes.some(({ component }) => component === role);
  // The labels of a Pod with a machine are those of its Node.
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

/** For the head of the file. */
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
 * The comment for a node that is not up, and else nothing. A state that a dump has is left to the dump, so that a newer
 * dump can change it. `pod`: its name in the manifest.
 */
export function stateComments({ state: word = '', dumpedState }: ImportedNode, pod?: string): string[] {
  const state = stateOfWord(word);
  if (!isWorse(state, 'Up') || !isWorse(state, dumpedState)) return [];
  const plain = word.replace(/[^\w :/.-]/g, '');
  const value = /^\S+$/.test(plain) ? plain : `"${plain || state}"`;
  return [commentLine(`regionwise: ${pod === undefined ? '' : `pod=${pod} `}state=${value}`)];
}
