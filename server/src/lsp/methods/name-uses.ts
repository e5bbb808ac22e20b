import type { Location, Position } from 'vscode-languageserver';
import type { Cluster } from '#core/input';
import { type NameUse, namesAround, nameWithin, sameName } from '#core/workspace';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import type { NameScope } from './name-scope';

export interface NameUses {
  /** The use under the cursor. */
  readonly here: NameUse;
  /** All uses of the name in the cluster, including `here`. */
  readonly all: readonly NameUse[];
  readonly cluster: Cluster;
}

/** Returns the name under the cursor with all its uses in its cluster, including those in other files. */
export function nameUses(
  { analysis }: NameScope,
  { path }: OpenDocument,
  position: Position,
): NameUses | undefined {
  const lines = analysis.lines.get(path);
  if (lines === undefined) return undefined;
  const at = { start: position, end: position };
  for (const cluster of analysis.clusters) {
    const names = namesAround(cluster, analysis);
    const here = names.find((use) => use.at.block.path === path && touches(toRange(use.at, lines), at));
    if (here !== undefined) return { here, all: names.filter((use) => sameName(use, here)), cluster };
  }
  return undefined;
}

/** Converts uses to LSP locations. Uses in files without a URI are dropped. */
export function toLocations({ analysis, uriOf }: NameScope, uses: readonly NameUse[]): Location[] {
  return uses.flatMap((use) => {
    const { path } = use.at.block;
    const uri = uriOf(path);
    const lines = analysis.lines.get(path);
    if (uri === undefined || lines === undefined) return [];
    return [{ uri, range: toRange(nameWithin(use) ?? use.at, lines) }];
  });
}
