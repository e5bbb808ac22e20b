/** Determines the version of a cluster, with one order of precedence for all formats. */

import { newestLts } from '../../base/facts/versions';
import type { MapNode, ParsedFile } from '../../base/text/tree/node';
import { scalarAt } from '../../base/text/tree/walk';
import type { Sourced } from '../cluster/source';
import { fromFile } from '../cluster/source';

/**
 * Returns the version in the comment `# regionwise: version=v8.5.0`, or else the version that the file states, or
 * else the newest long-term support release.
 */
export function versionOf(parsed: ParsedFile, stated: Sourced<string> | undefined): Sourced<string> {
  const directive = parsed.directives.find(({ name }) => name === 'version');
  if (directive !== undefined) return { value: directive.value, origin: 'directive', at: directive };
  return stated ?? { value: newestLts, origin: 'default' };
}

/** Returns the version under `key` in the first of these maps that has one. */
export function versionIn(
  maps: readonly (MapNode | undefined)[],
  key = 'version',
): Sourced<string> | undefined {
  const scalar = maps.map((map) => scalarAt(map, key)).find((one) => one?.text);
  return scalar && fromFile(scalar.text, scalar);
}
