/** Helpers for JSON as plain values, without positions in a file. */

import type { YamlNode } from '../tree/node';
import { resolveScalar, type ScalarProfile } from '../tree/scalar';
import { entries, resolve } from '../tree/walk';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;

export type JsonObject = { readonly [key: string]: Json };

/** Returns the value of a JSON text, or undefined if the text is not valid JSON. */
export function parseJsonValue(text: string): Json | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The nesting limit. Deeper values become null. */
const maxDepth = 64;

/** Converts a YAML node to a plain value. `profile` names the YAML decoder whose rules give each scalar its type. */
export function toJson(node: YamlNode | undefined, profile: ScalarProfile, depth = 0): Json {
  const resolved = resolve(node);
  if (resolved === undefined || depth > maxDepth) return null;
  const convertChild = (value: YamlNode | undefined) => toJson(value, profile, depth + 1);
  switch (resolved.kind) {
    case 'scalar': {
      const typedScalar = resolveScalar(resolved, profile);
      return typedScalar.type === 'null' ? null : typedScalar.value;
    }
    case 'sequence':
      return resolved.items.map(convertChild);
    case 'map':
      return Object.fromEntries(entries(resolved).map(({ key, value }) => [key.text, convertChild(value)]));
  }
}

export function asObject(value: Json | undefined): JsonObject | undefined {
  return isObject(value) ? value : undefined;
}

export function asArray(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? value : [];
}

export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns whether two values are equal. The order of keys does not count. */
export function sameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, index) => sameJson(item, b[index]));
  }
  const [one, other] = [asObject(a), asObject(b)];
  if (one === undefined || other === undefined) return false;
  const keys = Object.keys(one);
  if (keys.length !== Object.keys(other).length) return false;
  return keys.every((key) => Object.hasOwn(other, key) && sameJson(one[key], other[key]));
}

/** Returns `value[key]`, or undefined if `value` is not an object with that key. */
export function fieldOf(value: Json | undefined, key: string): Json | undefined {
  return isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

/** Returns the value at a path of keys. */
export function valueAt(root: Json | undefined, path: readonly string[]): Json | undefined {
  return path.reduce(fieldOf, root);
}

/** Returns the value if it is a list of strings, and undefined otherwise. */
export function stringList(value: Json | undefined): readonly string[] | undefined {
  return Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : undefined;
}
