/** Finds the URIs of the files that belong to a document. */

import { cached } from '#core/base';
import { resolvePath } from '#core/workspace';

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

export type FileAddress = Pick<Neighbour, 'uri' | 'path'>;

/** Returns the file that a document calls `name`. An untitled document has no folder, and so names none. */
export function locate(from: FileAddress, name: string): FileAddress | undefined {
  const uri = from.uri.startsWith('untitled:') ? undefined : resolveUri(from.uri, name);
  return uri === undefined ? undefined : { uri, path: resolvePath(from.path, name) };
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
