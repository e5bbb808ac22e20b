/** Finds the URIs of the files that belong to a document. */

import { cached, remembered } from '#core/base';
import { type InputFile, resolvePath } from '#core/workspace';

/**
 * A file that may belong to a document, such as its plan, a dump, or the topology that a scale-out file extends. The
 * file need not exist.
 */
export interface NeighbourDocument {
  readonly uri: string;
  /** The path by which the core refers to the file. */
  readonly path: string;
  /** True if the document refers to the file by name, so that a missing file is reported. */
  readonly named: boolean;
  /**
   * Tests by its text whether a file really belongs to the document. If not, the file is treated as missing. Set only
   * for files found by listing the folder.
   */
  readonly isRelevant?: (file: InputFile) => boolean;
}

export type FileAddress = Pick<NeighbourDocument, 'uri' | 'path'>;

/** Returns the file that a document calls `name`. An untitled document has no folder, and so names none. */
export function locate(from: FileAddress, name: string): FileAddress | undefined {
  return cached(locatedFrom(from), name, () => {
    const uri = from.uri.startsWith('untitled:') ? undefined : resolveUri(from.uri, name);
    return uri === undefined ? undefined : { uri, path: resolvePath(from.path, name) };
  });
}

/** A cache for `locate`, because every keystroke looks for the same few files. */
const locatedFrom = remembered((_: FileAddress) => new Map<string, FileAddress | undefined>());

/** Resolves a relative path against a document's URI. Returns undefined if the result is not a valid URI. */
export function resolveUri(uri: string, relative: string): string | undefined {
  const encoded = relative.split(/[/\\]/).map(encodeURIComponent).join('/');
  try {
    return new URL(encoded, uri).href;
  } catch {
    return undefined;
  }
}
