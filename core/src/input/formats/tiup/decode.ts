/** Decodes scalars as TiUP does, with shorter signatures than the general functions. */
import { asObject, type Json, type JsonObject, toJson } from '../../../base/text/json/value';
import type { ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { isNull as isNullTo, readBoolean, readInteger, resolveScalar } from '../../../base/text/tree/scalar';

/** Returns whether a scalar is null, for which TiUP uses the default. */
export function isNull(node: ScalarNode): boolean {
  return isNullTo(node, 'tiup');
}

/** Decodes an integer field. Returns undefined if the scalar is null or if TiUP rejects it. */
export function decodeInt(node: ScalarNode): number | undefined {
  const found = readInteger(node, 'tiup');
  return found.ok ? found.value : undefined;
}

/** Decodes an integer even if it is quoted. A finding reports the quotes, and other checks can still use the number. */
export function meantInt(node: ScalarNode): number | undefined {
  return decodeInt(node) ?? decodeInt({ ...node, style: 'plain', text: node.text.trim() });
}

/** Decodes a boolean field. Returns undefined if TiUP rejects the scalar. */
export function decodeBool(node: ScalarNode): boolean | undefined {
  const found = readBoolean(node, 'tiup');
  return found.ok ? found.value : undefined;
}

/** Returns whether a scalar in an untyped map, such as `config`, reaches the component as a string. */
export function isString(node: ScalarNode): boolean {
  return resolveScalar(node, 'tiup').type === 'string';
}

/** Decodes an untyped value, such as a value in `config`. */
export function plain(node: YamlNode | undefined): Json {
  return toJson(node, 'tiup');
}

/** Decodes an untyped map. Returns an empty object for any other node. */
export function plainMap(node: YamlNode | undefined): JsonObject {
  return asObject(plain(node)) ?? {};
}
