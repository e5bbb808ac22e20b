/** Converts a manifest to the JSON that the API server validates, with YAML 1.1 scalars and with defaults filled in. */

import type { Json } from '../../../base/text/json/value';
import type { YamlNode } from '../../../base/text/tree/node';
import { resolveScalar } from '../../../base/text/tree/scalar';
import { entries, resolve } from '../../../base/text/tree/walk';
import { type OpenApiSchema, schemaRow } from '../../schemas/operator/schema';

/** Returns a value with its schema's defaults. Returns undefined for a missing or null value without a default. */
export function effectiveJson(
  node: YamlNode | undefined,
  schema: OpenApiSchema | undefined,
): Json | undefined {
  const resolvedNode = resolve(node);
  switch (resolvedNode?.kind) {
    case undefined:
      return schema?.default;
    case 'scalar': {
      const decoded = resolveScalar(resolvedNode, 'kubernetes');
      return decoded.type === 'null' ? schema?.default : decoded.value;
    }
    case 'sequence': {
      const itemSchema = schema?.items === undefined ? undefined : schemaRow(schema.items);
      return resolvedNode.items.map((item) => effectiveJson(item, itemSchema) ?? null);
    }
    case 'map': {
      const object: Record<string, Json> = {};
      for (const pair of entries(resolvedNode)) {
        const value = effectiveJson(pair.value, fieldSchema(schema, pair.key.text));
        if (value !== undefined) object[pair.key.text] = value;
      }
      for (const [name, schemaId] of Object.entries(schema?.fields ?? {})) {
        const defaultValue = Object.hasOwn(object, name) ? undefined : schemaRow(schemaId).default;
        if (defaultValue !== undefined) object[name] = defaultValue;
      }
      return object;
    }
  }
}

/** Returns the schema of an object's field. If the schema does not name the field, returns its schema for arbitrary keys. */
export function fieldSchema(schema: OpenApiSchema | undefined, name: string): OpenApiSchema | undefined {
  const fields = schema?.fields;
  const schemaId = fields !== undefined && Object.hasOwn(fields, name) ? fields[name] : schema?.values;
  return schemaId === undefined ? undefined : schemaRow(schemaId);
}
