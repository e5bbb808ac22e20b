/** Reads the alternatives that the tab *Design* keeps beside a topology. Each is a folder with the whole cluster. */

import { alternativesSuffix } from '../../protocol/what-if';
import type { Session } from '../session';
import type { Alternative } from '../work/design-tab';
import type { OpenDocument } from './document';
import { resolveUri } from './neighbours';

const numbers = [1, 2, 3];

/** The file of an alternative that lists its edits in words, as one comment each. A client reads only YAML, JSON and SQL. */
export const editsFileName = 'edits.yaml';

const fileNameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);

/** Returns the folder of an alternative, relative to that of the topology at `path`. */
export function alternativeFolder(path: string, number: number): string {
  return `${fileNameOf(path).replace(/\.[^.]*$/, '')}${alternativesSuffix}/${number}`;
}

/** Returns the alternatives of the topology at `path` that exist. They are read anew, because nothing watches them. */
export async function readAlternatives(
  { documents }: Session,
  { uri }: OpenDocument,
  path: string,
): Promise<Alternative[]> {
  const alternatives: Alternative[] = [];
  for (const number of uri.startsWith('untitled:') ? [] : numbers) {
    const uriOf = (name: string) =>
      resolveUri(documents.uriAt(path) ?? uri, `${alternativeFolder(path, number)}/${name}`) ?? '';
    const files = await documents.withDocument(uriOf(fileNameOf(path)), async ({ inputFiles }) => inputFiles);
    if (files === undefined) continue;
    const edits = (await documents.textOf(uriOf(editsFileName)))?.match(/(?<=^# ).+/gm) ?? [];
    alternatives.push({ number, files, edits });
  }
  return alternatives;
}

/** Returns the number for the next alternative, or undefined if all are taken. */
export function freeNumber(alternatives: readonly Alternative[]): number | undefined {
  return numbers.find((number) => alternatives.every((one) => one.number !== number));
}
