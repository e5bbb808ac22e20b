/**
 * Computes the anchor of a finding: a hash that identifies it in a baseline, even after lines have moved. A baseline
 * is a stored list of findings that the user has accepted. These anchors have nothing to do with YAML's `&anchors`.
 */

import { countBefore } from '../collections/sorted';
import type { ParsedFile, Place, YamlNode } from '../text/tree/node';
import { absolute, sourceOf } from '../text/tree/place';
import { asMap, mapAt, textAt } from '../text/tree/walk';
import { fnv1a } from './fingerprint';

/** The keys whose values identify a document or a list item among its siblings. */
const namingKeys = ['kind', 'name', 'namespace', 'host', 'port', 'client_port', 'tcp_port', 'group_id', 'id'];

/**
 * Returns a hash of what a finding points at. For YAML, it hashes the key path and the value. For SQL, it hashes the
 * statement up to the end of `place`, without comments and white space. The hash depends only on the file, so no change
 * to a message or a rule affects it. Baselines store the hash, so do not change how it is computed.
 */
export function anchorOf(place: Place, file: ParsedFile, isSql: boolean): string {
  const { from, to } = absolute(place);
  if (isSql) {
    const statement = file.text.slice(file.text.lastIndexOf(';', from) + 1, to);
    return fnv1a(statement.replace(/(?:--|#).*|\s/g, ''));
  }
  const roots = file.documents.flatMap(({ root }) => root ?? []);
  const root = lastStartingAtOrBefore(roots, from);
  const [firstLineOfValue = ''] = sourceOf(place).split(/\r?\n/, 1);
  // The value may be a secret, so only one byte of its hash is used. That detects an edit, but cannot reveal the
  // value.
  return fnv1a(JSON.stringify([nameOf(root), ...pathTo(root, from), fnv1a(firstLineOfValue).slice(-2)]));
}

/** Returns the keys and the names of list items that lead from `node` to the offset. */
function pathTo(node: YamlNode | undefined, offset: number): string[] {
  if (node?.kind === 'map') {
    const pair = lastStartingAtOrBefore(node.pairs, offset);
    return pair === undefined ? [] : [pair.key.text, ...pathTo(pair.value, offset)];
  }
  const item = node?.kind === 'sequence' ? lastStartingAtOrBefore(node.items, offset) : undefined;
  return item === undefined ? [] : [nameOf(item), ...pathTo(item, offset)];
}

/** Returns the values of the `namingKeys` of a map and of its Kubernetes `metadata`, joined with commas. */
function nameOf(node: YamlNode | undefined): string {
  const maps = [asMap(node), mapAt(asMap(node), 'metadata')];
  return maps.flatMap((map) => namingKeys.flatMap((key) => textAt(map, key) ?? [])).join();
}

/** Returns the last of the sorted places that starts at or before the offset. */
function lastStartingAtOrBefore<T extends Place>(places: readonly T[], offset: number): T | undefined {
  return places[countBefore(places, (place) => absolute(place).from <= offset) - 1];
}
