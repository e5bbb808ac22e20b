/** PD's settings that decide where copies go, as a topology has them. */

import type { EditValue } from '../../base/text/edit/render';
import { findPath } from '../../input/formats/keys';
import { readReplication } from '../../input/formats/replication';
import type { Found } from './merge';

/** Whether a dump has this key of the section `replication`. */
export function hasSetting({ config }: Found, key: string): boolean {
  return findPath(config, `replication.${key}`) !== undefined;
}

/** By their keys in the section `replication`. A setting that no dump has is left out. */
export function replicationOf(found: Found): Record<string, EditValue> {
  const { maxReplicas, locationLabels, isolationLevel } = readReplication([found.config]);
  return {
    ...(hasSetting(found, 'max-replicas') && { 'max-replicas': maxReplicas.value }),
    ...(locationLabels.value.length > 0 && { 'location-labels': locationLabels.value }),
    ...(isolationLevel.value !== '' && { 'isolation-level': isolationLevel.value }),
  };
}
