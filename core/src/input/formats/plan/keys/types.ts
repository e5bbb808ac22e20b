/** Defines the value types that many keys of a plan share. */
import type { DimensionName } from '../../../../base/units/dimension';
import type { QuantityType } from '../../schema/key-spec';

/** Returns the type of a quantity from 0 to `max`, which may also be given as an interval. */
export function upTo(dimension: DimensionName, max: string): QuantityType {
  return { kind: 'quantity', dimension, min: '0', max, interval: true };
}

export const size = (max = '1 EB') => upTo('bytes', max);
export const time = (max: string) => upTo('duration', max);
export const count = (max: string) => upTo('count', max);
export const share = upTo('share', '100 %');
export const frequency = upTo('frequency', '10000/year');
export const price = upTo('nodePrice', '10000 USD/h');
export const byteRate = upTo('byteRate', '100 TB/s');
