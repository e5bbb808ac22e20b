/** Lists the resources whose exhaustion makes requests wait or fail. */

import type { Component, Resource } from '../results/resource';
import type { Work } from '../sizing/work';

/** The resources with hard limits. The limits of all others are only advice. */
export const hardLimits: readonly Resource[] = ['cpu', 'iops', 'disk-bandwidth', 'network', 'connections'];

/** Returns true if requests wait or fail once this resource of the component is used up. */
export function isHardLimit({ component, resource }: Pick<Work, 'component' | 'resource'>): boolean {
  return delaysQueries(component) && hardLimits.includes(resource);
}

/**
 * Returns true if overloading the component delays queries. PD's use is only an estimate, and an overloaded TiCDC
 * only falls behind.
 */
export function delaysQueries(component: Component): boolean {
  return component !== 'pd' && component !== 'ticdc';
}
