/** Reads the files of a build, and the objects in them. Source: Kustomize, `resource.Factory`. */

import { remembered } from '../../../base/collections/remembered';
import { syntaxRefusal } from '../../../base/findings/broken-text';
import type { Finding } from '../../../base/findings/finding';
import type { MapNode, ParsedFile, Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, find, firstToken, itemsAt, textAt } from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';
import { addGap, type Draft, type Entry, failToRead, type LayerPart } from './draft';
import { identityOf } from './identity';
import { isKustomization, isRemote, pathFrom } from './kustomization';
import { messages } from './messages';
import { isNothing, withStringsIn } from './nodes';
import { withoutOldBooleans } from './quoting';

/** Returns the path that an item names. A remote name, or one with a placeholder, is a gap instead. */
export function localPath(draft: Draft, name: ScalarNode, { layer }: LayerPart): string | undefined {
  if (!isRemote(name.text) && !isTemplate(name.text)) return pathFrom(layer.folder, name.text);
  // The user and the query of a URL may hold a token.
  const shown = name.text.replace(/\?(?!(?:ref|version)=[\w./-]*$).*/s, '').replace(/(?<=\/\/).*@/s, '');
  addGap(draft, name, shown);
  return undefined;
}

/** Returns the message for a file's first syntax error. Its documents may then be incomplete. */
export const syntaxErrorOf = remembered((parsed: ParsedFile) =>
  // In a kustomization, the last of two equal keys wins.
  syntaxRefusal([{ path: parsed.path, parsed }], isKustomization(parsed.path) ? ['yaml/duplicate-key'] : []),
);

/** Returns a file as far as it can be read. Its faults are reported at the place that names it. */
export function readFile(draft: Draft, path: string, at: Place): ParsedFile | undefined {
  const file = draft.tree.fileAt(path);
  if (file === undefined) {
    const isFolder = draft.tree.paths.some((one) => one.startsWith(`${path}/`));
    failToRead(draft, at, isFolder ? messages.noKustomization : messages.missing, { path });
    return undefined;
  }
  draft.sources.add(path);
  if (!('documents' in file)) {
    failToRead(draft, at, messages.unreadable, { path, problem: file });
    return undefined;
  }
  const problem = syntaxErrorOf(file);
  if (problem !== undefined) failToRead(draft, at, messages.syntax, { problem });
  return file;
}

/** Returns the documents of a file that are not empty, with the items of each `List` in its place. */
export function documentsOf({ documents }: ParsedFile): YamlNode[] {
  const unwrapped = (node: YamlNode | undefined): YamlNode[] => {
    const map = asMap(node);
    if (node === undefined || isNothing(node) || map?.pairs.length === 0) return [];
    const isList = textAt(map, 'kind')?.endsWith('List') && find(map, 'items') !== undefined;
    return isList ? itemsAt(map, 'items').flatMap(unwrapped) : [node];
  };
  return documents.flatMap(({ root }) => unwrapped(root));
}

/** Returns a document if it has what Kustomize asks of every object and strategic merge patch: a kind and a name. */
export function asObject(node: YamlNode): MapNode | undefined {
  const map = asMap(node);
  return map && identityOf(map).kind !== '' && identityOf(map).name !== '' ? map : undefined;
}

/** Returns the objects of a file. Other documents are errors, unless the file was only found in a folder. */
export function objectsIn(draft: Draft, file: ParsedFile, isListed: boolean): MapNode[] {
  return documentsOf(file).flatMap((node) => {
    const object = asObject(node);
    if (object === undefined && isListed && syntaxErrorOf(file) === undefined)
      failToRead(draft, firstToken(node), messages.noObject);
    return object ?? [];
  });
}

/** Returns the entry for an object that no layer has changed. */
export function entryOf(source: MapNode, { includers }: LayerPart): Entry {
  return { root: source, source, layers: includers, changedBy: [], patches: [], former: [] };
}

const decoded = remembered((source: MapNode) => withStringsIn(withoutOldBooleans(source), 'annotations'));

/** Returns the entry for an object that Kustomize has read, with the types that Kustomize gives its values. */
export function decodedEntryOf(source: MapNode, part: LayerPart): Entry {
  return { ...entryOf(source, part), root: decoded(source) };
}

/** Returns true for the finding that a listed file or folder is missing. Its argument `path` names that. */
export function isMissingSource({ message: { template } }: Finding): boolean {
  return [messages.missing, messages.noKustomization].some(({ en }) => en === template.en);
}
