/** The resources whose lack makes requests wait or fail. */

import type { Component, Resource } from '../results/resource';
import type { Work } from '../sizing/work';

/** The limits of all other resources are advice. */
export const hardLimits: readonly Resource[] = ['cpu', 'iops', 'disk-bandwidth', 'network', 'connections'];

/** Returns whether requests wait or fail once this resource of the component is used up. */
export function isHardLimit({ component, resource }: Pick<Work, 'component' | 'resource'>): boolean {
  return holdsUpQueries(component) && hardLimits.includes(resource);
}

/** PD's use is only an estimate. A TiCDC that is short of something falls behind, and no query waits for it. */
export function holdsUpQueries(component: Component): boolean {
  return component !== 'pd' && component !== 'ticdc';
}
