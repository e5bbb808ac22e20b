import { cached, type Directive } from '#core/base';
import type { Scenario } from '#core/input';
import { neighboursOf as byName, resolvePath, topologiesOf } from '#core/workspace';

/** A file that belongs to a document, or may. */
export interface Neighbour {
  readonly uri: string;
  /** As the core looks for it. */
  readonly path: string;
  /** The document names it: that it is not there is told. */
  readonly named: boolean;
  /** Of a file found in the folder: whether its text is worth keeping. What is not is as if it were not there. */
  readonly keeps?: (text: string) => boolean;
}

/** What belongs to a document by name, with its URI. A document without a file has nothing beside it. */
export function neighboursOf(uri: string, path: string, directives: readonly Directive[]): Neighbour[] {
  return located(uri, path, byName(path, directives));
}

/** The topologies that a scenario names, with their URIs. */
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

/** A relative path as the URI that it names from a document; nothing where that is none. */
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

/** Every keystroke asks for the same few. */
const resolved = new Map<string, string | undefined>();
const resolvedMost = 1000;
