/** Finds the URIs of the files that belong to a document. */

import { cached, type Directive } from '#core/base';
import {
  type AnalysedFile,
  baseInOtherFolder,
  neighboursOf as neighbourNamesOf,
  resolvePath,
  topologiesOf,
} from '#core/workspace';

/**
 * A file that may belong to a document, such as its plan, a dump, or the topology that a scale-out file extends. The
 * file need not exist.
 */
export interface Neighbour {
  readonly uri: string;
  /** The path by which the core refers to the file. */
  readonly path: string;
  /** True if the document refers to the file by name, so that a missing file is reported. */
  readonly named: boolean;
  /**
   * Tests by its text whether a file really belongs to the document. If not, the file is treated as missing. Set only
   * for files found by listing the folder.
   */
  readonly isRelevant?: (text: string) => boolean;
}

/**
 * Returns a document's neighbours: files with a matching name, such as its plan, and files mentioned in its `#
 * regionwise:` comments (`directives`). An untitled document has none.
 */
export function neighboursOf(uri: string, path: string, directives: readonly Directive[]): Neighbour[] {
  return resolveNeighbours(uri, path, neighbourNamesOf(path, directives));
}

/** Returns the topologies that a scenario names, or the base that a topology has in another folder, with their URIs. */
export function namedTopologies(
  uri: string,
  { path, parsed, read: { scenario } }: AnalysedFile,
): Neighbour[] {
  const names = scenario === undefined ? baseInOtherFolder(path, parsed.directives) : topologiesOf(scenario);
  return resolveNeighbours(
    uri,
    path,
    names.map((name) => ({ name, named: true })),
  );
}

/** Resolves file names against the URI and the path of a document. */
function resolveNeighbours(
  uri: string,
  path: string,
  names: ReturnType<typeof neighbourNamesOf>,
): Neighbour[] {
  if (uri.startsWith('untitled:')) return [];
  return names.flatMap(({ name, named }) => {
    const neighbourUri = resolveUri(uri, name);
    return neighbourUri === undefined ? [] : [{ uri: neighbourUri, path: resolvePath(path, name), named }];
  });
}

/** Resolves a relative path against a document's URI. Returns undefined if the result is not a valid URI. */
export function resolveUri(uri: string, relative: string): string | undefined {
  if (resolvedUriCache.size > maxCachedUris) resolvedUriCache.clear();
  const encoded = relative.split(/[/\\]/).map(encodeURIComponent).join('/');
  return cached(resolvedUriCache, `${uri} ${encoded}`, () => {
    try {
      return new URL(encoded, uri).href;
    } catch {
      return undefined;
    }
  });
}

/** A cache for `resolveUri`, because every keystroke resolves the same few paths. */
const resolvedUriCache = new Map<string, string | undefined>();
const maxCachedUris = 1000;
