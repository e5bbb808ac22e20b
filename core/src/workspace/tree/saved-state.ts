/** Decides which files are the saved state of a cluster. The folder `state` and that of `--state` are read alike. */

import { type Cluster, isStore } from '../../input/cluster/cluster';
import { dumpKindByContent, jsonStart, kindByName } from '../../input/formats/pd/kind';
import { historyPath } from '../../input/import/history/history';
import { isKubectlName } from '../../input/import/kubectl/file-names';
import { hasKnownOutput } from '../../input/import/read';
import { folderOf, isInState, nameOf, resolvePath } from '../paths';
import { mayMatter } from './harmless-names';

/**
 * Returns what a name means in a folder of saved state. A `dump` is read whatever it holds, and an `output` only if it
 * `isOutput`. `listing` has the names of that folder.
 */
export function roleInState(
  name: string,
  listing: readonly string[] = [],
): 'dump' | 'history' | 'output' | undefined {
  if (name === nameOf(historyPath)) return 'history';
  // A folder with the name of a dump counts, so that the user learns that it cannot be read.
  if (name.endsWith('.json/')) return kindByName(name.slice(0, -1)) && 'dump';
  if (/^[^.].*\.json$/i.test(name) || isKubectlName(name)) return 'dump';
  return /\.log$/i.test(name) || mayMatter(name, listing) ? 'output' : undefined;
}

/** Returns the folder `state` that a file lies in, or else the one beside it. */
export function stateFolderOf(path: string): string {
  return isInState(path) ? folderOf(path) : resolvePath(path, 'state');
}

/** Returns true if a file has the output of pd-ctl, TiUP or an SQL client. Our own JSON answers are none. */
export function isOutput(path: string, text: string): boolean {
  if (isKubectlName(nameOf(path))) return false;
  const start = jsonStart(text);
  if (!/^[{[]/.test(text.slice(start, start + 1))) return !/\.sql$/i.test(path) && hasKnownOutput(text);
  if (isStoreList(text)) return true;
  const kind = kindByName(path.replace(/(?:\.json)?\.\w+$/, ''));
  // Rules beside a topology are the user's own, and many programs have a `config.json`.
  return (
    kind !== undefined && kind !== 'rules' && (kind !== 'config' || dumpKindByContent(text, start) === kind)
  );
}

function isStoreList(text: string): boolean {
  return /^\{\s*(?:"count":\s*\d+,\s*)?"stores":\s*\[\s*\{\s*"st(?:ore|atus)"/.test(
    text.slice(jsonStart(text), jsonStart(text) + 200),
  );
}

/** Returns true if an output lists stores or nodes, and has the address of one of the cluster's stores. */
export function listsStoresOf(cluster: Cluster, text: string): boolean {
  if (/^[{[]/.test(text.charAt(jsonStart(text))) && !isStoreList(text)) return false;
  // The end of a Pod's name is random under TiDB Operator 2.
  const addressOf = (id: string) => (cluster.kubernetes ? id.replace(/[^-]*$/, '') : id);
  return cluster.instances.some((one) => isStore(one) && text.includes(addressOf(one.id)));
}
