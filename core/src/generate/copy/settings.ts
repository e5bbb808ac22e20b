/** Gives the copies of a cluster's files the settings that apply to their originals. */

import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { asMap, entries, itemsAt, textAt } from '../../base/text/tree/walk';
import type { InputFile } from '../../workspace/files';
import { matchesPath } from '../../workspace/path-pattern';
import { nameOf } from '../../workspace/paths';
import type { AnalysedFile } from '../../workspace/workspace';

/**
 * Returns the copies, and one settings file for their folder if any applies. A single file stays as it is if it means
 * the same there. Otherwise the files are merged, and the paths of `ignore` name the copies. The topology must come first.
 */
export function withSettings(copies: readonly InputFile[], originals: readonly AnalysedFile[]): InputFile[] {
  const originalAt = (path: string | undefined) => originals.find((file) => file.path === path);
  const ofTopology = originalAt(copies[0]?.copyOf)?.governed ?? [];
  const governedOf = ({ copyOf }: InputFile) => originalAt(copyOf)?.governed ?? [];
  const sources = [...new Set(copies.flatMap(governedOf).flatMap(({ by }) => originalAt(by) ?? []))];
  const [nearest] = sources;
  if (nearest === undefined) return [...copies];
  const rootOf = ({ parsed }: AnalysedFile) => asMap(parsed.documents[0]?.root);
  const isGeneral = ({ path }: AnalysedFile) => ofTopology.some(({ by }) => by === path);
  // A file that an edit has created has no settings yet, so it says nothing about a pattern.
  const governedCopies = copies.filter((copy) => ofTopology.length === 0 || governedOf(copy).length > 0);

  const ignored = sources.flatMap((source) =>
    itemsAt(rootOf(source), 'ignore').map((item) => {
      const pattern = textAt(asMap(item), 'path');
      const matches = (path: string) => pattern === undefined || matchesPath(pattern, path);
      const wasSilenced = (copy: InputFile) =>
        governedOf(copy).some(({ by, within }) => by === source.path && matches(within));
      const isKept = governedCopies.every((copy) => wasSilenced(copy) === matches(copy.path));
      const otherPairs = entries(asMap(item)).flatMap(({ key, value }) =>
        key.text === 'path' ? [] : `${copyInFlow(key)}: ${copyInFlow(value)}`,
      );
      const itemFor = ({ path }: InputFile) =>
        `{ ${[...otherPairs, `path: ${JSON.stringify(path)}`].join(', ')} }`;
      return { isKept, items: isKept ? [copyInFlow(item)] : copies.filter(wasSilenced).map(itemFor) };
    }),
  );
  // The nearest file comes last, so its values win.
  const values = new Map(
    sources
      .filter(isGeneral)
      .reverse()
      .flatMap((source) => entries(rootOf(source)))
      .map(({ key, value }) => [key.text, `${copyInFlow(key)}: ${copyInFlow(value)}\n`]),
  );
  values.delete('ignore');
  const items = ignored.flatMap((one) => one.items).map((item) => `\n  - ${item}`);
  const isUnchanged = sources.length === 1 && isGeneral(nearest) && ignored.every(({ isKept }) => isKept);
  const merged = `${[...values.values()].join('')}ignore:${items.join('') || ' []'}\n`;
  const path = nameOf(nearest.path);
  return [
    ...copies.map((copy) => ({ ...copy, governed: [{ by: path, within: copy.path }] })),
    { path, text: isUnchanged ? nearest.parsed.text : merged, copyOf: nearest.path },
  ];
}
