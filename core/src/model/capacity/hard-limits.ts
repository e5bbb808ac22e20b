/** Lists the resources with a hard limit: those whose exhaustion makes requests wait or fail. */

import type { Component, Resource } from '../results/resource';
import type { Work } from '../sizing/work';

/** The resources with a hard limit. For any other resource, exceeding the limit does not delay requests by itself. */
export const hardLimits: readonly Resource[] = ['cpu', 'iops', 'disk-bandwidth', 'network', 'connections'];

/** Returns true if requests wait or fail once this resource of the component is used up. */
export function isHardLimit({ component, resource }: Pick<Work, 'component' | 'resource'>): boolean {
  return delaysQueries(component) && hardLimits.includes(resource);
}

/**
 * Returns true if overloading the component is taken to delay queries. PD is excluded, because its use is only an
 * estimate. TiCDC is excluded, because an overloaded TiCDC only falls behind.
 */
export function delaysQueries(component: Component): boolean {
  return component !== 'pd' && component !== 'ticdc';
}
