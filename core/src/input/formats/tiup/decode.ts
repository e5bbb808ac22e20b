/** Decodes YAML values as TiUP does. Most functions here call a general decoder with the dialect `tiup`. */
import { asObject, type Json, type JsonObject, toJson } from '../../../base/text/json/value';
import type { ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { isNull as isNullTo, readBoolean, readInteger, resolveScalar } from '../../../base/text/tree/scalar';

/** Returns whether a scalar is null, for which TiUP uses the default. */
export function isNull(node: ScalarNode): boolean {
  return isNullTo(node, 'tiup');
}

/** Decodes an integer field. Returns undefined if the scalar is null or if TiUP rejects it. */
export function decodeInt(node: ScalarNode): number | undefined {
  const result = readInteger(node, 'tiup');
  return result.ok ? result.value : undefined;
}

/**
 * Decodes an integer even if it is quoted. TiUP rejects the quotes, which is reported elsewhere, but other checks can
 * still use the number.
 */
export function decodeIntLeniently(node: ScalarNode): number | undefined {
  return decodeInt(node) ?? decodeInt({ ...node, style: 'plain', text: node.text.trim() });
}

/** Decodes a boolean field. Returns undefined if TiUP rejects the scalar. */
export function decodeBool(node: ScalarNode): boolean | undefined {
  const result = readBoolean(node, 'tiup');
  return result.ok ? result.value : undefined;
}

/**
 * Returns whether TiUP passes a scalar on as a string. This matters in an untyped map such as `config`, whose values
 * may have any type.
 */
export function isString(node: ScalarNode): boolean {
  return resolveScalar(node, 'tiup').type === 'string';
}

/** Decodes an untyped value, such as a value in `config`. */
export function decodeUntyped(node: YamlNode | undefined): Json {
  return toJson(node, 'tiup');
}

/** Decodes an untyped map. Returns an empty object for any other node. */
export function decodeUntypedMap(node: YamlNode | undefined): JsonObject {
  return asObject(decodeUntyped(node)) ?? {};
}
