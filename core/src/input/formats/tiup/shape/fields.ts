/** Checks that the keys of a typed map are known and that their values have the right types. */

import { remembered } from '../../../../base/collections/remembered';
import type { Finding, Fix } from '../../../../base/findings/finding';
import { newFinding, replacement } from '../../../../base/findings/finding';
import { isNearMatch, nearest } from '../../../../base/findings/nearest';
import { message } from '../../../../base/messages/message';
import { removeBranch } from '../../../../base/text/edit/remove-branch';
import type { MapNode, Pair } from '../../../../base/text/tree/node';
import { entries, find, resolve } from '../../../../base/text/tree/walk';
import type { Field } from '../../../schemas/tiup/field';
import { newerFields, objectFields, removedFields, synonyms } from '../../../schemas/tiup/topology';
import { isNull } from '../decode';
import { handWrittenKeysMax } from '../items';
import { fixes, unknownField, wrongType } from './messages';
import { checkValue, problem, wrong } from './value';

const indexOf = remembered((fields: readonly Field[]) => new Map(fields.map((field) => [field.name, field])));

/** Returns the findings for a map. `where` is the map's name in messages, such as `tikv_servers` or `global`. */
export function checkFields(map: MapNode, fields: readonly Field[], where: string): Finding[] {
  const index = indexOf(fields);
  const findings: Finding[] = [];
  for (const pair of entries(map)) {
    const field = index.get(pair.key.text);
    if (field === undefined) findings.push(unknown(pair, map, index, where));
    else findings.push(...checkField(pair, field));
  }
  return findings;
}

/** Checks the value of one field. A missing or null value means the default. */
function checkField(pair: Pair, field: Field): Finding[] {
  const value = resolve(pair.value);
  if (value === undefined || (value.kind === 'scalar' && isNull(value))) return [];
  switch (field.type) {
    case 'resource-control':
    case 'remote-config':
      if (value.kind !== 'map') return [wrong(pair, value, wrongType.map)];
      return checkFields(value, objectFields[field.type], field.name);
    case 'external-alertmanagers': {
      if (value.kind !== 'sequence') return [wrong(pair, value, wrongType.list)];
      const { type } = field;
      return value.items.flatMap((item) => {
        const map = resolve(item);
        if (map?.kind === 'scalar' && isNull(map)) return [];
        if (map?.kind !== 'map') return [wrong(pair, map, wrongType.map, item)];
        return checkFields(map, objectFields[type], field.name);
      });
    }
    default:
      return checkValue(pair, value, field.type);
  }
}

function unknown(pair: Pair, map: MapNode, index: ReadonlyMap<string, Field>, where: string): Finding {
  const key = pair.key.text;
  const removedIn = removedFields.get(key);
  if (removedIn !== undefined) {
    const args = { key, where, version: removedIn };
    const fix = removal(pair, map, true);
    return problem('tiup/unknown-field', pair.key, unknownField.removed, args, fix);
  }
  const newer = newerFields.find((entry) => entry.section === where && entry.field === key);
  if (newer !== undefined) {
    const args = { key, version: newer.since };
    return newFinding('tiup/newer-field', 'warning', pair.key, unknownField.newer, { args });
  }
  if (index.has('config') && (key.includes('.') || key === 'labels')) {
    return problem('tiup/unknown-field', pair.key, unknownField.underConfig, { key, where });
  }
  const near = map.pairs.length > handWrittenKeysMax ? undefined : meant(key, index);
  if (near === undefined)
    return problem('tiup/unknown-field', pair.key, unknownField.unknown, { key, where });
  const fix = rename(pair, map, near);
  return problem('tiup/unknown-field', pair.key, unknownField.nearest, { key, where, nearest: near }, fix);
}

/** Returns the field that an unknown key most likely means. */
function meant(key: string, index: ReadonlyMap<string, Field>): string | undefined {
  const synonym = synonyms.get(key.toLowerCase());
  return synonym !== undefined && index.has(synonym) ? synonym : nearest(key, index.keys());
}

/** Returns a fix that renames a key, unless the map already has the new name. */
export function rename(pair: Pair, map: MapNode, name: string): Fix[] {
  if (find(map, name) !== undefined) return [];

  const safe = isNearMatch(pair.key.text, name) || synonyms.get(pair.key.text) === name;
  return [replacement(message(fixes.rename, { name }), safe, pair.key, name)];
}

/** Returns a fix that removes a pair, if that is possible without changing anything else. */
export function removal(pair: Pair, map: MapNode, safe: boolean): Fix[] {
  const edits = removeBranch(map, pair);
  if (edits.length === 0) return [];
  return [{ title: message(fixes.remove, { name: pair.key.text }), safe, edits }];
}
