/** Validates a manifest against the schema of its kind, as the API server does. */

import type { Finding, Fix } from '../../../../base/findings/finding';
import { replacement } from '../../../../base/findings/finding';
import { isNearMatch, nearest } from '../../../../base/findings/nearest';
import { message } from '../../../../base/messages/message';
import { asObject, type Json, sameJson } from '../../../../base/text/json/value';
import type {
  MapNode,
  Pair,
  Place,
  ScalarNode,
  SequenceNode,
  YamlNode,
} from '../../../../base/text/tree/node';
import { asMap, asSequence, entries, find, resolve } from '../../../../base/text/tree/walk';
import { celRules } from '../../../schemas/operator/cel-rules';
import { type Schema, schemaRow } from '../../../schemas/operator/schema';
import { findPath } from '../../keys';
import { jsonType } from '../decode';
import { effectiveJson, fieldSchema } from '../json';
import * as messages from '../messages';
import { problem } from '../problem';
import { celHolds, isTransition } from './cel';
import { type At, checkValue } from './value';

/** Returns the schema errors in a value and its children. A null is skipped, because the API server drops it. */
export function checkSchema(at: At): Finding[] {
  const found = resolve(at.node);
  if (found === undefined || jsonType(found) === 'null') return [];
  if (found.kind === 'scalar' && found.template) return [];
  const wrong = wrongType(at, found);
  if (wrong !== undefined) return [wrong];
  switch (found.kind) {
    case 'scalar':
      return [...checkValue(at, found), ...checkRules(at)];
    case 'map':
      return [...checkFields(at, found), ...checkRules(at)];
    case 'sequence':
      return [...checkItems(at, found), ...checkRules(at)];
  }
}

function wrongType(at: At, node: Exclude<YamlNode, { kind: 'alias' }>): Finding | undefined {
  const type = jsonType(node);
  const { type: wanted } = at.schema;
  if (wanted === undefined || type === wanted) return undefined;
  if (wanted === 'int-or-string' && (type === 'integer' || type === 'string')) return undefined;
  if (wanted === 'number' && type === 'integer') return undefined;
  // 1e3 is an integer after the conversion to JSON.
  if ((wanted === 'integer' || wanted === 'int-or-string') && type === 'number') {
    if (Number.isInteger(effectiveJson(node, undefined))) return undefined;
  }
  const place = node.kind === 'scalar' ? node : at.head;
  const args = {
    key: at.path,
    wanted: message(messages.types[wanted]),
    found: message(messages.types[type]),
  };
  const fixes = node.kind === 'scalar' ? requoted(node, wanted) : [];
  return problem('operator/wrong-type', place, messages.wrongType, args, at.path, fixes);
}

/** Returns a fix that adds or removes quotes, if that gives the value the right type. */
function requoted(node: ScalarNode, wanted: NonNullable<Schema['type']>): Fix[] {
  if (wanted === 'string')
    return [replacement(message(messages.fixes.quote), true, node, JSON.stringify(node.text))];
  const plain: ScalarNode = { ...node, style: 'plain' };
  if (node.style === 'plain' || jsonType(plain) !== wanted) return [];
  return [replacement(message(messages.fixes.unquote), true, node, node.text)];
}

function checkFields(at: At, map: MapNode): Finding[] {
  const { schema, path } = at;
  const findings: Finding[] = [];
  const names = schema.fields === undefined ? undefined : Object.keys(schema.fields);
  const before = asMap(at.old);
  for (const pair of entries(map)) {
    const name = pair.key.text;
    // `kubectl get` adds `status`. The controller writes it, and our schemas omit it.
    if (path === '' && name === 'status') continue;
    const below = fieldSchema(schema, name);
    if (below === undefined) {
      const judged = names !== undefined && schema.anyFields !== true && !pair.key.template;
      if (judged) findings.push(unknownField(pair, map, names, path === '' ? at.kind : path, path));
      continue;
    }
    const inner = path === '' ? name : `${path}.${name}`;
    const old = find(before, name)?.value;
    findings.push(
      ...checkSchema({ ...at, path: inner, schema: below, head: pair.key, node: pair.value, old }),
    );
  }
  // A misspelt required field is reported once, as an unknown field.
  const meant = new Set(findings.map(({ message: { args } }) => args.nearest));
  for (const name of schema.required ?? []) {
    if (meant.has(name)) continue;
    const pair = find(map, name);
    if (jsonType(pair?.value) !== 'null' || fieldSchema(schema, name)?.default !== undefined) continue;
    const where = path === '' ? name : `${path}.${name}`;
    const args = { where: path === '' ? at.kind : path, name };
    findings.push(problem('operator/required', pair?.key ?? at.head, messages.required, args, where));
  }
  return [...findings, ...checkCount(at, entries(map).length, schema.minProperties, schema.maxProperties)];
}

/** Checks the number of the entries of a map or a list. */
function checkCount({ head, path }: At, count: number, min = 0, max = Infinity): Finding[] {
  if (count >= min && count <= max) return [];
  const [template, limit] = count < min ? [messages.tooFew, min] : [messages.tooMany, max];
  return [problem('operator/out-of-range', head, template, { key: path, count: limit }, path)];
}

/** Returns the finding for a key that the schema lacks, with a suggestion if a known key is similar. */
function unknownField(
  pair: Pair,
  map: MapNode,
  names: readonly string[],
  where: string,
  path: string,
): Finding {
  const key = pair.key.text;
  const upstream = path === '' ? key : `${path}.${key}`;
  const near = nearest(key, names);
  if (near === undefined) {
    return problem('operator/unknown-field', pair.key, messages.unknown.unknown, { key, where }, upstream);
  }
  const title = message(messages.fixes.rename, { name: near });
  const fix =
    find(map, near) === undefined ? [replacement(title, isNearMatch(key, near), pair.key, near)] : [];
  const args = { key, where, nearest: near };
  return problem('operator/unknown-field', pair.key, messages.unknown.nearest, args, upstream, fix);
}

function checkItems(at: At, list: SequenceNode): Finding[] {
  const { schema, path } = at;
  const findings = checkCount(at, list.items.length, schema.minItems, schema.maxItems);
  if (schema.items === undefined) return findings;
  const items = schemaRow(schema.items);
  const before = asSequence(at.old)?.items ?? [];
  const seen: Json[] = [];
  for (const [index, item] of list.items.entries()) {
    const where = `${path}[${index}]`;
    const identity = identityOf(item, schema, items);
    const old =
      identity === undefined
        ? undefined
        : before.find((candidate) => sameJson(identityOf(candidate, schema, items), identity));
    if (identity !== undefined) {
      if (seen.some((known) => sameJson(known, identity))) {
        findings.push(
          problem('operator/duplicate-item', tokenOf(item, schema), messages.duplicate, { key: path }, where),
        );
      }
      seen.push(identity);
    }
    findings.push(
      ...checkSchema({ ...at, path: where, schema: items, head: tokenOf(item, schema), node: item, old }),
    );
  }
  return findings;
}

/** Returns the value that must be unique among a list's items, or undefined if the list allows duplicates. */
function identityOf(item: YamlNode, list: Schema, items: Schema): Json | undefined {
  const value = effectiveJson(item, items);
  if (list.set === true) return value;
  if (list.listMapKeys === undefined) return undefined;
  return list.listMapKeys.map((key) => asObject(value)?.[key] ?? null);
}

/** Returns the token to underline for an item: the value that names it, or else its first key. */
function tokenOf(item: YamlNode, list: Schema): Place {
  const map = asMap(item);
  if (map === undefined) return item;
  const named = find(map, list.listMapKeys?.[0] ?? 'name')?.value;
  return named ?? map.pairs[0]?.key ?? item;
}

/** Returns a finding for each CEL rule that a value breaks. */
function checkRules(at: At): Finding[] {
  const { rules } = at.schema;
  if (rules === undefined) return [];
  const self = effectiveJson(at.node, at.schema);
  const old = at.old === undefined ? undefined : effectiveJson(at.old, at.schema);
  if (self === undefined) return [];
  return rules
    .filter((rule) => !celHolds(rule, self, old))
    .map((rule) => {
      const stated = celRules[rule];
      const path = 'fieldPath' in stated ? `${at.path}${stated.fieldPath}` : at.path;
      const name = asObject(asObject(self)?.metadata)?.name;
      const args = { where: path, name: typeof name === 'string' ? name : '' };
      const code = isTransition(rule) ? 'operator/update' : 'operator/schema-rule';
      const fields = 'at' in stated ? stated.at : [];
      return problem(code, placeOfRule(at, fields, isTransition(rule)), stated.template, args, path);
    });
}

/** Returns the place of a broken rule: the value for a transition rule or an object's name, and otherwise the key. */
function placeOfRule({ node, head, path }: At, fields: readonly string[], isChange: boolean): Place {
  for (const field of fields) {
    const pair = findPath(asMap(node), field)?.pair;
    if (pair === undefined) continue;
    return (isChange || path === '') && pair.value?.kind === 'scalar' ? pair.value : pair.key;
  }
  return head;
}
