/**
 * Checks a map of a TiUP topology that has a fixed set of fields: its keys must be known, and their values must have
 * the right types.
 */

import { remembered } from '../../../../base/collections/remembered';
import type { Finding, Fix } from '../../../../base/findings/finding';
import { newFinding, replacement } from '../../../../base/findings/finding';
import { moveFix } from '../../../../base/findings/move-fix';
import { isNearMatch, nearest } from '../../../../base/findings/nearest';
import { message } from '../../../../base/messages/message';
import { movePair } from '../../../../base/text/edit/move-pair';
import { removeBranch } from '../../../../base/text/edit/remove-branch';
import type { MapNode, Pair } from '../../../../base/text/tree/node';
import { entries, find, resolve } from '../../../../base/text/tree/walk';
import { configComponents } from '../../../schemas/config/catalogue';
import { sectionsOf } from '../../../schemas/config/sections';
import type { TopologyField } from '../../../schemas/tiup/field';
import { newerFields, objectFields, removedFields, synonyms } from '../../../schemas/tiup/topology';
import { isNull } from '../decode';
import { maxHandWrittenKeys } from '../items';
import { shapeFixTitles, unknownField, wrongType } from './messages';
import { checkValue, tiupShapeError, wrongFieldTypeError } from './value';

const indexByName = remembered(
  (fields: readonly TopologyField[]) => new Map(fields.map((field) => [field.name, field])),
);

/** Returns the findings for a map. `where` is the map's name in messages, such as `tikv_servers` or `global`. */
export function checkFields(map: MapNode, fields: readonly TopologyField[], where: string): Finding[] {
  const fieldsByName = indexByName(fields);
  const findings: Finding[] = [];
  for (const pair of entries(map)) {
    const field = fieldsByName.get(pair.key.text);
    if (field === undefined) findings.push(unknownFieldFinding(pair, map, fieldsByName, where));
    else findings.push(...checkField(pair, field));
  }
  return findings;
}

/** Checks the value of one field. A missing or null value means the default. */
function checkField(pair: Pair, field: TopologyField): Finding[] {
  const value = resolve(pair.value);
  if (value === undefined || (value.kind === 'scalar' && isNull(value))) return [];
  switch (field.type) {
    // The following types have nested fields, which are defined in `objectFields`.
    case 'resource-control':
    case 'remote-config':
      if (value.kind !== 'map') return [wrongFieldTypeError(pair, value, wrongType.map)];
      return checkFields(value, objectFields[field.type], field.name);
    case 'external-alertmanagers': {
      if (value.kind !== 'sequence') return [wrongFieldTypeError(pair, value, wrongType.list)];
      const { type } = field;
      return value.items.flatMap((item) => {
        const map = resolve(item);
        if (map?.kind === 'scalar' && isNull(map)) return [];
        if (map?.kind !== 'map') return [wrongFieldTypeError(pair, map, wrongType.map, item)];
        return checkFields(map, objectFields[type], field.name);
      });
    }
    default:
      return checkValue(pair, value, field.type);
  }
}

/**
 * Returns the finding for an unknown key. It may be a field that TiUP has dropped, a field of a newer TiUP, a setting
 * that belongs under `config`, or a typo.
 */
function unknownFieldFinding(
  pair: Pair,
  map: MapNode,
  fieldsByName: ReadonlyMap<string, TopologyField>,
  where: string,
): Finding {
  const key = pair.key.text;
  const removedIn = removedFields.get(key);
  if (removedIn !== undefined) {
    const args = { key, where, version: removedIn };
    const fix = removePairFix(pair, map, true);
    return tiupShapeError('tiup/unknown-field', pair.key, unknownField.removed, args, fix);
  }
  const newerField = newerFields.find((entry) => entry.section === where && entry.field === key);
  if (newerField !== undefined) {
    const args = { key, version: newerField.since };
    return newFinding('tiup/newer-field', 'warning', pair.key, unknownField.newer, { args });
  }
  const emptyComponent = where === 'server_configs' && emptyComponentNote(pair, map, fieldsByName.keys());
  if (emptyComponent) return emptyComponent;
  if (fieldsByName.has('config') && (key.includes('.') || key === 'labels' || isSettingsTable(pair, where))) {
    // TiKV keeps its labels in `server.labels`.
    const path = key === 'labels' && where === 'tikv_servers' ? ['config', 'server'] : ['config'];
    const fix = moveFix(pair, path.join('.'), movePair(map, pair, map, path));
    return tiupShapeError('tiup/unknown-field', pair.key, unknownField.underConfig, { key, where }, fix);
  }
  const suggestion = map.pairs.length > maxHandWrittenKeys ? undefined : likelyField(key, fieldsByName);
  if (suggestion === undefined)
    return tiupShapeError('tiup/unknown-field', pair.key, unknownField.unknown, { key, where });
  const fix = renameKeyFix(pair, map, suggestion);
  return tiupShapeError(
    'tiup/unknown-field',
    pair.key,
    unknownField.nearest,
    { key, where, nearest: suggestion },
    fix,
  );
}

/** Returns true for a table of the server's own settings, such as `raftstore` in an entry of `tikv_servers`. */
function isSettingsTable({ key, value }: Pair, section: string): boolean {
  const component = configComponents.find((name) => section === `${name}_servers`);
  if (component === undefined || resolve(value)?.kind !== 'map') return false;
  return sectionsOf(component).has(key.text);
}

/**
 * Returns a note if the key of an unknown component has no content. TiUP writes such keys for its unused components,
 * so each release may add one. It writes the `known` keys too, so a near match of a missing one is a typo instead.
 */
export function emptyComponentNote(pair: Pair, map: MapNode, known: Iterable<string>): Finding | undefined {
  const key = pair.key.text;
  if (!isEmpty(pair) || map.pairs.length > maxHandWrittenKeys) return undefined;
  if ([...known].some((name) => isNearMatch(key, name) && find(map, name) === undefined)) return undefined;
  const details = { args: { key }, fixes: removePairFix(pair, map, false) };
  return newFinding('tiup/newer-field', 'information', pair.key, unknownField.emptyComponent, details);
}

function isEmpty(pair: Pair): boolean {
  const value = resolve(pair.value);
  if (value?.kind === 'map') return value.pairs.length === 0;
  if (value?.kind === 'sequence') return value.items.length === 0;
  return value === undefined || isNull(value);
}

/** Returns the field that an unknown key most likely means. */
function likelyField(key: string, fieldsByName: ReadonlyMap<string, TopologyField>): string | undefined {
  const synonym = synonyms.get(key.toLowerCase());
  return synonym !== undefined && fieldsByName.has(synonym) ? synonym : nearest(key, fieldsByName.keys());
}

/**
 * Returns a fix that renames a key, unless the map already has the new name. The fix is safe to apply unreviewed only
 * for a typo or a synonym.
 */
export function renameKeyFix(pair: Pair, map: MapNode, name: string): Fix[] {
  if (find(map, name) !== undefined) return [];

  const safe = isNearMatch(pair.key.text, name) || synonyms.get(pair.key.text) === name;
  return [replacement(message(shapeFixTitles.rename, { name }), safe, pair.key, name)];
}

/** Returns a fix that removes a pair, if that is possible without changing anything else. */
export function removePairFix(pair: Pair, map: MapNode, safe: boolean): Fix[] {
  const edits = removeBranch(map, pair);
  if (edits.length === 0) return [];
  return [{ title: message(shapeFixTitles.remove, { name: pair.key.text }), safe, edits }];
}
