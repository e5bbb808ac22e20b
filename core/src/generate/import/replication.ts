/** PD's settings that decide where copies go, as a topology has them. */

import type { EditValue } from '../../base/text/edit/render';
import { readReplication } from '../../input/formats/replication';
import type { Found } from './merge';

/** By their keys in the section `replication`. Empty where no dump has the settings. */
export function replicationOf({ config }: Found): Record<string, EditValue> {
  if (config === undefined) return {};
  const { maxReplicas, locationLabels, isolationLevel } = readReplication([config]);
  return {
    'max-replicas': maxReplicas.value,
    ...(locationLabels.value.length > 0 && { 'location-labels': locationLabels.value }),
    ...(isolationLevel.value !== '' && { 'isolation-level': isolationLevel.value }),
  };
}
