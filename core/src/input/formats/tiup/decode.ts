/** Scalars as TiUP's decoder takes them, in the short form that its readers want. */
import { asObject, type Json, type JsonObject, toJson } from '../../../base/text/json/value';
import type { ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { isNull as isNullTo, readBoolean, readInteger, resolveScalar } from '../../../base/text/tree/scalar';

/** Plain text that stands for nothing; TiUP then takes the default. */
export function isNull(node: ScalarNode): boolean {
  return isNullTo(node, 'tiup');
}

/** An integer field. Nothing when TiUP refuses the scalar; null and absence are the caller's. */
export function decodeInt(node: ScalarNode): number | undefined {
  const found = readInteger(node, 'tiup');
  return found.ok ? found.value : undefined;
}

/** The number that is meant, quoted or not: a finding says that TiUP refuses the quotes, the rest goes on. */
export function meantInt(node: ScalarNode): number | undefined {
  return decodeInt(node) ?? decodeInt({ ...node, style: 'plain', text: node.text.trim() });
}

/** A boolean field. Nothing when TiUP refuses the scalar. */
export function decodeBool(node: ScalarNode): boolean | undefined {
  const found = readBoolean(node, 'tiup');
  return found.ok ? found.value : undefined;
}

/** Whether a scalar in a free map (`config`) reaches the component as a string. */
export function isString(node: ScalarNode): boolean {
  return resolveScalar(node, 'tiup').type === 'string';
}

/** Returns a value that has no type of its own, such as one in `config`. */
export function plain(node: YamlNode | undefined): Json {
  return toJson(node, 'tiup');
}

/** Does the same for a map. Any other node gives an empty one. */
export function plainMap(node: YamlNode | undefined): JsonObject {
  return asObject(plain(node)) ?? {};
}
