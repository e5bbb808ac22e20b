import type { Location, Position } from 'vscode-languageserver';
import { judgedClusters } from '#core/editor';
import type { Cluster } from '#core/input';
import { type NameUse, namesAround, nameWithin, sameName } from '#core/workspace';
import { touches, writtenRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import type { NameScope } from './name-scope';

/** The occurrences of one name, which is a host, a label's key or value, or a PD member. */
export interface NameUses {
  /** The use under the cursor. */
  readonly atCursor: NameUse;
  /** All uses of the name in the cluster, including the one under the cursor. */
  readonly all: readonly NameUse[];
  readonly cluster: Cluster;
}

/** Returns the name under the cursor with all its uses in its cluster, including those in other files. */
export function nameUses(
  { analysis }: NameScope,
  { path }: OpenDocument,
  position: Position,
): NameUses | undefined {
  const cursor = { start: position, end: position };
  for (const cluster of judgedClusters(analysis)) {
    const usesInCluster = namesAround(cluster, analysis);
    const atCursor = usesInCluster.find(({ at }) => {
      const written = writtenRange(at, analysis);
      return written?.path === path && touches(written.range, cursor);
    });
    if (atCursor !== undefined)
      return { atCursor, all: usesInCluster.filter((use) => sameName(use, atCursor)), cluster };
  }
  return undefined;
}

/** Converts uses to LSP locations. Uses in files without a URI are dropped. */
export function toLocations({ analysis, uriOf }: NameScope, uses: readonly NameUse[]): Location[] {
  return uses.flatMap((use) => {
    const written = writtenRange(nameWithin(use) ?? use.at, analysis);
    const uri = written && uriOf(written.path);
    return written && uri ? [{ uri, range: written.range }] : [];
  });
}
