import { cached, type Directive } from '#core/base';
import type { Scenario } from '#core/input';
import { neighboursOf as byName, resolvePath, topologiesOf } from '#core/workspace';

/** A file that may belong to a document, such as its plan, its base or a dump. The file need not exist. */
export interface Neighbour {
  readonly uri: string;
  /** The path by which the core refers to the file. */
  readonly path: string;
  /** True if the document refers to the file by name, so that a missing file is reported. */
  readonly named: boolean;
  /** Set for a file found by listing the folder. If it returns false for the text, the file is treated as missing. */
  readonly keeps?: (text: string) => boolean;
}

/** Returns the files that belong to a document by name. An untitled document has none. */
export function neighboursOf(uri: string, path: string, directives: readonly Directive[]): Neighbour[] {
  return located(uri, path, byName(path, directives));
}

/** Returns the topologies that a scenario names, with their URIs. */
export function namedTopologies(uri: string, scenario: Scenario): Neighbour[] {
  return located(
    uri,
    scenario.path,
    topologiesOf(scenario).map((name) => ({ name, named: true })),
  );
}

function located(uri: string, path: string, names: ReturnType<typeof byName>): Neighbour[] {
  if (uri.startsWith('untitled:')) return [];
  return names.flatMap(({ name, named }) => {
    const beside = resolveUri(uri, name);
    return beside === undefined ? [] : [{ uri: beside, path: resolvePath(path, name), named }];
  });
}

/** Resolves a relative path against a document's URI. Returns undefined if the result is not a valid URI. */
export function resolveUri(uri: string, relative: string): string | undefined {
  if (resolved.size > resolvedMost) resolved.clear();
  const encoded = relative.split(/[/\\]/).map(encodeURIComponent).join('/');
  return cached(resolved, `${uri} ${encoded}`, () => {
    try {
      return new URL(encoded, uri).href;
    } catch {
      return undefined;
    }
  });
}

/** A cache for `resolveUri`, because every keystroke resolves the same few paths. */
const resolved = new Map<string, string | undefined>();
const resolvedMost = 1000;
