import { countBefore } from '../collections/sorted';
import type { ParsedFile, Place, YamlNode } from '../text/tree/node';
import { absolute, sourceOf } from '../text/tree/place';
import { asMap, mapAt, textAt } from '../text/tree/walk';
import { fnv1a } from './fingerprint';

/** The keys whose values identify a document or a list item among its siblings. */
const namingKeys = ['kind', 'name', 'namespace', 'host', 'port', 'client_port', 'tcp_port', 'group_id', 'id'];

/**
 * Returns a hash of what a finding points at: the path of keys and the value, or the SQL statement up to the place.
 * The hash depends only on the file, so no change to a message or a model affects it. Baselines store the hash, so do
 * not change how it is computed.
 */
export function anchorOf(place: Place, file: ParsedFile, isSql: boolean): string {
  const { from, to } = absolute(place);
  if (isSql) {
    const statement = file.text.slice(file.text.lastIndexOf(';', from) + 1, to);
    return fnv1a(statement.replace(/(?:--|#).*|\s/g, ''));
  }
  const roots = file.documents.flatMap(({ root }) => root ?? []);
  const root = lastStartingBy(roots, from);
  const [token = ''] = sourceOf(place).split(/\r?\n/, 1);
  // The value may be a secret. One byte of its hash shows an edit, and is too little to recover it from.
  return fnv1a(JSON.stringify([nameOf(root), ...pathTo(root, from), fnv1a(token).slice(-2)]));
}

function pathTo(node: YamlNode | undefined, offset: number): string[] {
  if (node?.kind === 'map') {
    const pair = lastStartingBy(node.pairs, offset);
    return pair === undefined ? [] : [pair.key.text, ...pathTo(pair.value, offset)];
  }
  const item = node?.kind === 'sequence' ? lastStartingBy(node.items, offset) : undefined;
  return item === undefined ? [] : [nameOf(item), ...pathTo(item, offset)];
}

function nameOf(node: YamlNode | undefined): string {
  const maps = [asMap(node), mapAt(asMap(node), 'metadata')];
  return maps.flatMap((map) => namingKeys.flatMap((key) => textAt(map, key) ?? [])).join();
}

function lastStartingBy<T extends Place>(places: readonly T[], offset: number): T | undefined {
  return places[countBefore(places, (place) => absolute(place).from <= offset) - 1];
}
