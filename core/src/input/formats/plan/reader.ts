/** Reads typed values from a plan or a settings file, according to the specification of each key. */

import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, asScalar, entries, find, itemsAt, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { type Day, readingsOfDay } from '../../../base/units/day';
import type { DimensionName } from '../../../base/units/dimension';
import type { Quantity } from '../../../base/units/quantity';
import type { Sourced } from '../../cluster/source';
import { factorIn, readQuantityNode } from '../schema/amount';
import { childOf, type KeyNode } from '../schema/key-spec';
import { codesOf } from '../schema/messages';
import type { Planned } from './plan';

/** The codes of the findings in a plan, such as `plan/bad-value`. */
export const planCodes = codesOf('plan');

/**
 * Reads the values of one YAML map. `keyNode` has the specifications of the map's keys. The methods return undefined
 * for a missing or invalid value.
 */
export class TypedMapReader {
  constructor(
    readonly map: MapNode | undefined,
    private readonly keyNode: KeyNode | undefined,
  ) {}

  /** Returns a reader of the nested map under `key`. */
  nested(key: string): TypedMapReader {
    return new TypedMapReader(mapAt(this.map, key), childOf(this.keyNode, key));
  }

  /** Calls `read` for each pair of the map, with a reader of the pair's value. */
  mapPairs<T>(read: (child: TypedMapReader, key: string, pair: MapNode['pairs'][number]) => T): T[] {
    return entries(this.map).map((pair) =>
      read(new TypedMapReader(asMap(pair.value), childOf(this.keyNode, pair.key.text)), pair.key.text, pair),
    );
  }

  /** Calls `read` for each map in the list under `key`. Undefined results are dropped. */
  items<T>(key: string, read: (child: TypedMapReader, item: MapNode) => T | undefined): T[] {
    const itemKeyNode = childOf(childOf(this.keyNode, key), '[]');
    return itemsAt(this.map, key).flatMap((item) => {
      const map = asMap(item);
      const value = map === undefined ? undefined : read(new TypedMapReader(map, itemKeyNode), map);
      return value === undefined ? [] : [value];
    });
  }

  quantity<D extends DimensionName>(key: string, dimension: D): Planned<D> | undefined {
    const type = childOf(this.keyNode, key)?.spec?.type;
    const value = find(this.map, key)?.value;
    if (type?.kind !== 'quantity' || value === undefined) return undefined;
    const amount = readQuantityNode(value, type, planCodes);
    if (!amount.ok || !hasDimension(amount.value, dimension)) return undefined;
    return fromPlan(amount.value, value);
  }

  text(key: string): PlacedValue<string> | undefined {
    const type = childOf(this.keyNode, key)?.spec?.type;
    const scalar = scalarAt(this.map, key);
    if (scalar === undefined || scalar.text === '') return undefined;
    if (type?.kind === 'word' && !type.words.includes(scalar.text)) return undefined;
    if (type?.kind === 'text' && type.pattern !== undefined && !type.pattern.test(scalar.text))
      return undefined;
    return fromPlan(scalar.text, scalar);
  }

  /** Reads the texts of a list. */
  texts(key: string): PlacedValue<string>[] {
    return itemsAt(this.map, key).flatMap((item) => {
      const scalar = asScalar(item);
      return scalar === undefined || scalar.text === '' ? [] : [fromPlan(scalar.text, scalar)];
    });
  }

  /** Reads a text that must be one of `words`. */
  word<T extends string>(key: string, words: readonly T[]): Sourced<T> | undefined {
    const text = this.text(key);
    const value = words.find((word) => word === text?.value);
    return text === undefined || value === undefined ? undefined : { ...text, value };
  }

  /** Reads a date that means exactly one day. */
  day(key: string): PlacedValue<Day> | undefined {
    const scalar = scalarAt(this.map, key);
    const [day, other] = readingsOfDay(scalar?.text ?? '');
    return scalar && day !== undefined && other === undefined ? fromPlan(day, scalar) : undefined;
  }

  /** Reads a factor such as `3x`. */
  factor(key: string): number | undefined {
    return factorIn(scalarAt(this.map, key)?.text ?? '');
  }

  boolean(key: string): Sourced<boolean> | undefined {
    const scalar = scalarAt(this.map, key);
    const value = booleanOf(scalar?.text);
    return scalar === undefined || value === undefined ? undefined : fromPlan(value, scalar);
  }

  integer(key: string): Sourced<number> | undefined {
    const type = childOf(this.keyNode, key)?.spec?.type;
    const scalar = scalarAt(this.map, key);
    if (scalar === undefined || type?.kind !== 'integer' || !/^-?[0-9]{1,15}$/.test(scalar.text))
      return undefined;
    const value = Number(scalar.text);
    return value < type.min || value > type.max ? undefined : fromPlan(value, scalar);
  }
}

function hasDimension<D extends DimensionName>(value: Quantity, dimension: D): value is Quantity<D> {
  return value.dimension === dimension;
}

/** A value with its origin and, always, its place in the file. */
type PlacedValue<T> = Required<Sourced<T>>;

/** Attaches the origin `plan` and the place to a value. */
function fromPlan<T>(value: T, at: YamlNode): PlacedValue<T> {
  return { value, origin: 'plan', at };
}
