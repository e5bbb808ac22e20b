/**
 * Reports changes to a running TidbCluster that have no effect or an unexpected effect. `compare.ts` reports the
 * changes that endanger data.
 */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { sameJson } from '../../../../base/text/json/value';
import type { MapNode } from '../../../../base/text/tree/node';
import { booleanOf } from '../../../../base/text/tree/scalar';
import { asMap, find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { components } from '../../../schemas/operator/tidb-cluster';
import { configValues } from '../config/config';
import { manifestRisk } from '../problem';
import { claimsRequestedStorage, quantityAt } from '../resources';
import { componentOf, type ManifestComponent, textOf, valuePlace } from '../validate/component';
import { replicasOf } from './compare';

const messages = {
  notLoaded: tr(
    'The configuration of {name} changes, but configUpdateStrategy is {strategy}: running Pods keep the old one until you restart them. Set RollingUpdate, or restart them.',
  ),
  addressField: tr(
    '“{key}” is part of the addresses by which PD and the stores know each other: after the first start a change cuts them off from each other. Keep it.',
  ),
  resizeWithScaling: tr(
    'The volumes of {name} grow and its Pods change in number in one step. TiDB Operator does one at a time, and a Pod that is made in between may get the old size. Do them one after the other.',
  ),
  tiflash: tr(
    'TiFlash shrinks to {count}: a table with more TiFlash replicas than that keeps the scale-in from ever ending. Lower them first (ALTER TABLE … SET TIFLASH REPLICA).',
  ),
  storageClass: {
    ...tr(
      'The storage class changes from {before} to {text}: volumes that are there keep theirs, unless TiDB Operator’s feature VolumeModifying is on and knows the driver. Only new Pods get the new one.',
    ),
    short: tr('Existing volumes keep their storage class'),
  },
};

/** Returns the findings for the update from `old` to `root`. Components that had no Pods are skipped. */
export function compareSettings(root: MapNode, old: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  const oldSpec = mapAt(old, 'spec');
  if (spec === undefined || oldSpec === undefined) return [];
  return [
    ...checkAddressFields(spec, oldSpec),
    ...components.flatMap(({ key }) => {
      const [newComponent, oldComponent] = [componentOf(spec, key), componentOf(oldSpec, key)];
      if (newComponent === undefined || oldComponent === undefined || replicasOf(oldComponent.map) === 0)
        return [];
      return [
        ...checkConfigIsLoaded(spec, newComponent, oldComponent),
        ...(claimsRequestedStorage(key) ? checkResizeWithScaling(newComponent, oldComponent) : []),
        ...(key === 'tiflash' ? checkTiFlashScaleIn(newComponent, oldComponent) : []),
        ...checkStorageClass(spec, oldSpec, newComponent, oldComponent),
      ];
    }),
  ];
}

/** Reports changes of the fields that are part of the Pods' addresses. */
function checkAddressFields(spec: MapNode, oldSpec: MapNode): Finding[] {
  return ['clusterDomain', 'acrossK8s'].flatMap((key) => {
    const pair = find(spec, key);
    // A missing field and `false` mean the same, so both become ''.
    const normalize = (text: string | undefined) =>
      text === undefined || booleanOf(text, 'kubernetes') === false ? '' : text;
    if (pair === undefined || normalize(textOf(spec, key)) === normalize(textOf(oldSpec, key))) return [];
    return [manifestRisk('k8s/fixed-at-start', valuePlace(pair), messages.addressField, { key })];
  });
}

/**
 * Matches the settings that PD stores itself and does not read again from its file. They are ignored here, because
 * `webhook.ts` reports their changes.
 */
const storedByPd = /^(?:schedule|replication)\./;

/**
 * Reports a configuration change that running Pods do not load, because only the strategy RollingUpdate restarts
 * them. The default is InPlace (pkg/apis/pingcap/v1alpha1/component_spec.go, ConfigUpdateStrategy).
 */
function checkConfigIsLoaded(
  spec: MapNode,
  newComponent: ManifestComponent,
  oldComponent: ManifestComponent,
): Finding[] {
  const strategy =
    textOf(newComponent.map, 'configUpdateStrategy') ?? textOf(spec, 'configUpdateStrategy') ?? 'InPlace';
  const pair = find(newComponent.map, 'config');
  if (strategy === 'RollingUpdate' || pair === undefined) return [];
  const settingsOf = ({ map }: ManifestComponent) => {
    const config = find(map, 'config')?.value;
    const tiflashConfigs = asMap(config);
    const configs =
      newComponent.name === 'tiflash'
        ? ['config', 'proxy'].map((key) => find(tiflashConfigs, key)?.value)
        : [config];
    return configs.map((part) =>
      Object.fromEntries([...configValues(part)].filter(([path]) => !storedByPd.test(path))),
    );
  };
  if (sameJson(settingsOf(newComponent), settingsOf(oldComponent))) return [];
  const args = { name: newComponent.name, strategy };
  return [manifestRisk('k8s/config-not-loaded', pair.key, messages.notLoaded, args)];
}

/** Reports an update that both grows the volumes and changes the number of Pods. */
function checkResizeWithScaling(newComponent: ManifestComponent, oldComponent: ManifestComponent): Finding[] {
  const [size, sizeBefore] = [newComponent, oldComponent].map(({ map }) =>
    quantityAt(mapAt(map, 'requests'), 'storage'),
  );
  if (size?.at === undefined || sizeBefore === undefined) return [];
  const count = replicasOf(newComponent.map);
  if (size.value <= sizeBefore.value || count === undefined || count === replicasOf(oldComponent.map))
    return [];
  return [
    manifestRisk('k8s/resize-and-scale', size.at, messages.resizeWithScaling, { name: newComponent.name }),
  ];
}

function checkTiFlashScaleIn(newComponent: ManifestComponent, oldComponent: ManifestComponent): Finding[] {
  const replicasScalar = scalarAt(newComponent.map, 'replicas');
  const [count, oldCount] = [replicasOf(newComponent.map), replicasOf(oldComponent.map)];
  if (replicasScalar === undefined || count === undefined || oldCount === undefined || count >= oldCount)
    return [];
  return [manifestRisk('k8s/tiflash-scale-in', replicasScalar, messages.tiflash, { count }, 'information')];
}

function checkStorageClass(
  spec: MapNode,
  oldSpec: MapNode,
  newComponent: ManifestComponent,
  oldComponent: ManifestComponent,
): Finding[] {
  const key = 'storageClassName';
  const pair = find(newComponent.map, key) ?? find(spec, key);
  const newClass = textOf(newComponent.map, key) ?? textOf(spec, key);
  const oldClass = textOf(oldComponent.map, key) ?? textOf(oldSpec, key);
  if (pair === undefined || newClass === undefined || oldClass === undefined || newClass === oldClass)
    return [];
  const args = { text: newClass, before: oldClass };
  return [manifestRisk('k8s/storage-class-changed', valuePlace(pair), messages.storageClass, args)];
}
