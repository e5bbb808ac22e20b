/** Summarises a list of numbers. Each function returns 0 for an empty list. */

import { sum } from './sum';

export function meanOf(values: readonly number[]): number {
  return sum(values) / (values.length || 1);
}

/** Returns the value below which `share` of the values lie. It interpolates between two neighbours. */
export function quantileOf(values: readonly number[], share: number): number {
  const sorted = Float64Array.from(values).sort();
  const position = share * (sorted.length - 1);
  const [below = 0, above = 0] = [sorted[Math.floor(position)], sorted[Math.ceil(position)]];
  return below + (above - below) * (position % 1);
}

export function medianOf(values: readonly number[]): number {
  return quantileOf(values, 0.5);
}
