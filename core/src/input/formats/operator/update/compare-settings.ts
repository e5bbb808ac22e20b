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
import { risk } from '../problem';
import { claimsRequestedStorage, quantityAt } from '../resources';
import { type Component, componentOf, textOf, valuePlace } from '../validate/component';
import { replicasOf } from './compare';

const messages = {
  notLoaded: tr(
    'The configuration of {name} changes, but configUpdateStrategy is {strategy}: running Pods keep the old one until you restart them. Set RollingUpdate, or restart them.',
  ),
  atStart: tr(
    '“{key}” is part of the addresses by which PD and the stores know each other: after the first start a change cuts them off from each other. Keep it.',
  ),
  together: tr(
    'The volumes of {name} grow and its Pods change in number in one step. TiDB Operator does one at a time, and a Pod that is made in between may get the old size. Do them one after the other.',
  ),
  tiflash: tr(
    'TiFlash shrinks to {count}: a table with more TiFlash replicas than that keeps the scale-in from ever ending. Lower them first (ALTER TABLE … SET TIFLASH REPLICA).',
  ),
  storageClass: tr(
    'The storage class changes from {before} to {text}: volumes that are there keep theirs, unless TiDB Operator’s feature VolumeModifying is on and knows the driver. Only new Pods get the new one.',
  ),
};

export function compareSettings(root: MapNode, old: MapNode): Finding[] {
  const spec = mapAt(root, 'spec');
  const before = mapAt(old, 'spec');
  if (spec === undefined || before === undefined) return [];
  return [
    ...fixedAtStart(spec, before),
    ...components.flatMap(({ key }) => {
      const [now, was] = [componentOf(spec, key), componentOf(before, key)];
      if (now === undefined || was === undefined || replicasOf(was.map) === 0) return [];
      return [
        ...notLoaded(spec, now, was),
        ...(claimsRequestedStorage(key) ? together(now, was) : []),
        ...(key === 'tiflash' ? fewerTiFlash(now, was) : []),
        ...storageClass(spec, before, now, was),
      ];
    }),
  ];
}

function fixedAtStart(spec: MapNode, before: MapNode): Finding[] {
  return ['clusterDomain', 'acrossK8s'].flatMap((key) => {
    const pair = find(spec, key);
    const off = (text: string | undefined) =>
      text === undefined || booleanOf(text, 'kubernetes') === false ? '' : text;
    if (pair === undefined || off(textOf(spec, key)) === off(textOf(before, key))) return [];
    return [risk('k8s/fixed-at-start', valuePlace(pair), messages.atStart, { key })];
  });
}

/** Matches the settings that PD stores itself and does not read again from its file. The webhook's check reports them. */
const inPd = /^(?:schedule|replication)\./;

/**
 * Reports a configuration change that running Pods do not load. The default strategy is InPlace
 * (pkg/apis/pingcap/v1alpha1/component_spec.go, ConfigUpdateStrategy).
 */
function notLoaded(spec: MapNode, now: Component, was: Component): Finding[] {
  const strategy =
    textOf(now.map, 'configUpdateStrategy') ?? textOf(spec, 'configUpdateStrategy') ?? 'InPlace';
  const pair = find(now.map, 'config');
  if (strategy === 'RollingUpdate' || pair === undefined) return [];
  const values = ({ map }: Component) => {
    const config = find(map, 'config')?.value;
    const both = asMap(config);
    const parts =
      now.name === 'tiflash' ? ['config', 'proxy'].map((key) => find(both, key)?.value) : [config];
    return parts.map((part) =>
      Object.fromEntries([...configValues(part)].filter(([path]) => !inPd.test(path))),
    );
  };
  if (sameJson(values(now), values(was))) return [];
  const args = { name: now.name, strategy };
  return [risk('k8s/config-not-loaded', pair.key, messages.notLoaded, args)];
}

function together(now: Component, was: Component): Finding[] {
  const [size, sizeBefore] = [now, was].map(({ map }) => quantityAt(mapAt(map, 'requests'), 'storage'));
  if (size?.at === undefined || sizeBefore === undefined) return [];
  const count = replicasOf(now.map);
  if (size.value <= sizeBefore.value || count === undefined || count === replicasOf(was.map)) return [];
  return [risk('k8s/resize-and-scale', size.at, messages.together, { name: now.name })];
}

function fewerTiFlash(now: Component, was: Component): Finding[] {
  const at = scalarAt(now.map, 'replicas');
  const [count, before] = [replicasOf(now.map), replicasOf(was.map)];
  if (at === undefined || count === undefined || before === undefined || count >= before) return [];
  return [risk('k8s/tiflash-scale-in', at, messages.tiflash, { count }, 'information')];
}

function storageClass(spec: MapNode, before: MapNode, now: Component, was: Component): Finding[] {
  const key = 'storageClassName';
  const pair = find(now.map, key) ?? find(spec, key);
  const text = textOf(now.map, key) ?? textOf(spec, key);
  const old = textOf(was.map, key) ?? textOf(before, key);
  if (pair === undefined || text === undefined || old === undefined || text === old) return [];
  const args = { text, before: old };
  return [risk('k8s/storage-class-changed', valuePlace(pair), messages.storageClass, args)];
}
