/** The rows as a JSON Schema (draft-07), for editors and tools that do not run Regionwise. */
import { type DimensionName, dimensions } from '#core/base/units/dimension';
import type { KeyNode, QuantityType, ValueType } from '#core/input/formats/schema/key-spec';

export type Json = string | number | boolean | readonly Json[] | { readonly [key: string]: Json };

export function jsonSchema(tree: KeyNode, id: string, title: string): Json {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    $id: id,
    title,
    ...objectOf(tree),
    definitions: Object.fromEntries(
      (Object.keys(dimensions) as DimensionName[]).map((name) => [name, quantityOf(name)]),
    ),
  };
}

/** A quantity has too many spellings for a pattern, so the schema only asks for a digit. Regionwise checks the rest. */
function quantityOf(name: DimensionName): Json {
  const { isUnitOptional, example } = dimensions[name];
  const text = { type: 'string', pattern: '[0-9０-９]', examples: [example] };
  return { anyOf: [isUnitOptional ? { type: 'number' } : { const: 0 }, text] };
}

function objectOf(node: KeyNode): { readonly [key: string]: Json } {
  return {
    type: 'object',
    properties: Object.fromEntries([...node.children].map(([key, child]) => [key, nodeOf(child)])),
    additionalProperties: node.wildcard === undefined ? false : nodeOf(node.wildcard),
  };
}

function nodeOf(node: KeyNode): Json {
  const { spec } = node;
  if (spec === undefined) return objectOf(node);
  return {
    description: spec.description.en,
    ...(spec.fallback === undefined ? {} : { default: spec.fallback }),
    ...(spec.example === undefined ? {} : { examples: [spec.example] }),
    ...typeOf(spec.type, node),
  };
}

function typeOf(type: ValueType, node: KeyNode): { readonly [key: string]: Json } {
  switch (type.kind) {
    case 'quantity':
      return type.words === undefined
        ? quantityType(type)
        : { anyOf: [{ enum: type.words }, quantityType(type)] };
    case 'integer':
      return { type: 'integer', minimum: type.min, maximum: type.max };
    case 'boolean':
      return { type: 'boolean' };
    case 'word':
      return { enum: type.words };
    case 'word-or-map':
      return { anyOf: [{ enum: type.words }, objectOf(node)] };
    case 'text':
      // A bare number is text to us too: a rack may be called 12.
      return {
        type: ['string', 'number'],
        ...(type.pattern === undefined ? {} : { pattern: type.pattern.source }),
      };
    case 'map':
      return type.orName ? { anyOf: [{ type: ['string', 'number'] }, objectOf(node)] } : objectOf(node);
    case 'list': {
      const list = { type: 'array', ...(node.item === undefined ? {} : { items: nodeOf(node.item) }) };
      return type.words === undefined ? list : { anyOf: [{ enum: type.words }, list] };
    }
    case 'formula':
      return { anyOf: [{ type: ['number', 'string'] }, interval({ type: ['number', 'string'] })] };
    case 'day':
    case 'comparison':
      return { type: ['string', 'number'] };
    case 'any':
      return {};
  }
}

function quantityType(type: QuantityType): { readonly [key: string]: Json } {
  const names = type.or === undefined ? [type.dimension] : [type.dimension, type.or];
  const refs = names.map((name) => ({ $ref: `#/definitions/${name}` }));
  const [one = {}] = refs;
  const value: Json = refs.length === 1 ? one : { anyOf: refs };
  return { anyOf: [...refs, ...(type.interval ? [interval(value)] : [])] };
}

function interval(value: Json): Json {
  return {
    type: 'object',
    properties: { low: value, mid: value, high: value },
    required: ['low', 'mid', 'high'],
    additionalProperties: false,
  };
}
