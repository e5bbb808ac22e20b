/** Reads typed values from a plan or a settings file, according to the specification of each key. */

import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, entries, find, itemsAt, mapAt, scalarAt } from '../../../base/text/tree/walk';
import type { DimensionName } from '../../../base/units/dimension';
import type { Quantity } from '../../../base/units/quantity';
import type { Sourced } from '../../cluster/source';
import { readAmount } from '../schema/amount';
import { childOf, type KeyNode } from '../schema/key-spec';
import { codesOf } from '../schema/messages';
import type { Planned } from './plan';

export const planCodes = codesOf('plan');

/** A map of the file with the specifications of its keys. Its methods return undefined for an invalid value. */
export class Reader {
  constructor(
    readonly map: MapNode | undefined,
    private readonly node: KeyNode | undefined,
  ) {}

  below(key: string): Reader {
    return new Reader(mapAt(this.map, key), childOf(this.node, key));
  }

  each<T>(read: (inner: Reader, key: string, pair: MapNode['pairs'][number]) => T): T[] {
    return entries(this.map).map((pair) =>
      read(new Reader(asMap(pair.value), childOf(this.node, pair.key.text)), pair.key.text, pair),
    );
  }

  items<T>(key: string, read: (inner: Reader, item: MapNode) => T | undefined): T[] {
    const node = childOf(childOf(this.node, key), '[]');
    return itemsAt(this.map, key).flatMap((item) => {
      const map = asMap(item);
      const value = map === undefined ? undefined : read(new Reader(map, node), map);
      return value === undefined ? [] : [value];
    });
  }

  quantity<D extends DimensionName>(key: string, dimension: D): Planned<D> | undefined {
    const type = childOf(this.node, key)?.spec?.type;
    const value = find(this.map, key)?.value;
    if (type?.kind !== 'quantity' || value === undefined) return undefined;
    const amount = readAmount(value, type, planCodes);
    if (!amount.ok || !measures(amount.value, dimension)) return undefined;
    return planned(amount.value, value);
  }

  text(key: string): Written<string> | undefined {
    const type = childOf(this.node, key)?.spec?.type;
    const scalar = scalarAt(this.map, key);
    if (scalar === undefined || scalar.text === '') return undefined;
    if (type?.kind === 'word' && !type.words.includes(scalar.text)) return undefined;
    if (type?.kind === 'text' && type.pattern !== undefined && !type.pattern.test(scalar.text))
      return undefined;
    return planned(scalar.text, scalar);
  }

  word<T extends string>(key: string, words: readonly T[]): Sourced<T> | undefined {
    const text = this.text(key);
    const value = words.find((word) => word === text?.value);
    return text === undefined || value === undefined ? undefined : { ...text, value };
  }

  boolean(key: string): Sourced<boolean> | undefined {
    const scalar = scalarAt(this.map, key);
    const value = booleanOf(scalar?.text);
    return scalar === undefined || value === undefined ? undefined : planned(value, scalar);
  }

  integer(key: string): Sourced<number> | undefined {
    const type = childOf(this.node, key)?.spec?.type;
    const scalar = scalarAt(this.map, key);
    if (scalar === undefined || type?.kind !== 'integer' || !/^-?[0-9]{1,15}$/.test(scalar.text))
      return undefined;
    const value = Number(scalar.text);
    return value < type.min || value > type.max ? undefined : planned(value, scalar);
  }
}

function measures<D extends DimensionName>(value: Quantity, dimension: D): value is Quantity<D> {
  return value.dimension === dimension;
}

type Written<T> = Required<Sourced<T>>;

function planned<T>(value: T, at: YamlNode): Written<T> {
  return { value, origin: 'plan', at };
}
