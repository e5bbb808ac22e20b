/** Defines the value types that many keys of a plan share. */
import type { DimensionName } from '../../../../base/units/dimension';
import type { QuantityType } from '../../schema/key-spec';

/** Returns the type of a quantity from 0 to `max`, which may also be given as an interval. */
export function quantityUpTo(dimension: DimensionName, max: string): QuantityType {
  return { kind: 'quantity', dimension, min: '0', max, interval: true };
}

export const bytesUpTo = (max = '1 EB') => quantityUpTo('bytes', max);
export const durationUpTo = (max: string) => quantityUpTo('duration', max);
export const countUpTo = (max: string) => quantityUpTo('count', max);
export const shareType = quantityUpTo('share', '100 %');
export const frequencyType: QuantityType = {
  ...quantityUpTo('frequency', '10000/year'),
  context: 'calendar',
};
export const nodePriceType: QuantityType = {
  ...quantityUpTo('nodePrice', '10000 USD/h'),
  context: 'calendar',
};
export const growthType: QuantityType = {
  ...quantityUpTo('growth', '5 %/day'),
  min: '0 %/year',
  context: 'calendar',
};
export const byteRateType = quantityUpTo('byteRate', '100 TB/s');
