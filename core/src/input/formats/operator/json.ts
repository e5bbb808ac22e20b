/** Converts a manifest to the JSON that the API server validates, with YAML 1.1 scalars and with defaults filled in. */

import type { Json } from '../../../base/text/json/value';
import type { YamlNode } from '../../../base/text/tree/node';
import { resolveScalar } from '../../../base/text/tree/scalar';
import { entries, resolve } from '../../../base/text/tree/walk';
import { type Schema, schemaRow } from '../../schemas/operator/schema';

/** Returns a value with its schema's defaults. Returns undefined for a missing or null value without a default. */
export function effectiveJson(node: YamlNode | undefined, schema: Schema | undefined): Json | undefined {
  const found = resolve(node);
  switch (found?.kind) {
    case undefined:
      return schema?.default;
    case 'scalar': {
      const read = resolveScalar(found, 'kubernetes');
      return read.type === 'null' ? schema?.default : read.value;
    }
    case 'sequence': {
      const items = schema?.items === undefined ? undefined : schemaRow(schema.items);
      return found.items.map((item) => effectiveJson(item, items) ?? null);
    }
    case 'map': {
      const made: Record<string, Json> = {};
      for (const pair of entries(found)) {
        const value = effectiveJson(pair.value, fieldSchema(schema, pair.key.text));
        if (value !== undefined) made[pair.key.text] = value;
      }
      for (const [name, row] of Object.entries(schema?.fields ?? {})) {
        const fallback = Object.hasOwn(made, name) ? undefined : schemaRow(row).default;
        if (fallback !== undefined) made[name] = fallback;
      }
      return made;
    }
  }
}

/** Returns the schema of an object's field: that of the named field, or else the common schema of all values. */
export function fieldSchema(schema: Schema | undefined, name: string): Schema | undefined {
  const fields = schema?.fields;
  const row = fields !== undefined && Object.hasOwn(fields, name) ? fields[name] : schema?.values;
  return row === undefined ? undefined : schemaRow(row);
}
