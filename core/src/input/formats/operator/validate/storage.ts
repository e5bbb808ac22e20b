/** Validates the storage requests and the volume names of a component. */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { booleanOf } from '../../../../base/text/tree/scalar';
import { asMap, asSequence, find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { problem } from '../problem';
import { type Component, itemsOf, textOf, valuePlace } from './component';

const noStorage = tr(
  '{where} requests no storage, so TiDB Operator stops working on the cluster. Add “requests: {storage: 100Gi}”; “limits” does not count.',
);
const noClaim = tr(
  'TiFlash has no volume to keep data on, so TiDB Operator stops working on the cluster. Add one to “storageClaims”.',
);
const emptyClaim = tr(
  'This claim requests no storage, so TiDB Operator stops working on the cluster. Add “resources.requests.storage”.',
);
const noName = tr('This volume has no name, so TiDB Operator stops working on the cluster. Name it.');
const noSize = tr(
  '“{text}” is not a size that TiDB Operator accepts, so it stops working on the cluster. Write 100Gi: without B.',
);
const noVolume = tr(
  '“{key}” names the volume “{text}”, which is in neither “storageVolumes” nor “additionalVolumes” with a mount. Add it there, or correct the name.',
);

export function checkStorage(component: Component): Finding[] {
  switch (component.name) {
    case 'tiflash':
      return checkClaims(component);
    case 'pd':
    case 'tikv':
      return [
        ...checkRequest(component, `${component.path}.requests.storage[storage]`),
        ...checkVolumes(component),
        ...checkVolumeNames(component),
      ];
    case 'pump':
      return checkRequest(component, 'spec.pump.spec.Requests');
    default:
      return [...checkVolumes(component), ...checkVolumeNames(component)];
  }
}

function checkRequest({ map, path, head }: Component, upstreamPath: string): Finding[] {
  const requests = find(map, 'requests');
  const scalar = scalarAt(asMap(requests?.value), 'storage');
  if (scalar !== undefined && scalar.text !== '') return [];
  const args = { where: path };
  return [problem('operator/storage-request', requests?.key ?? head, noStorage, args, upstreamPath)];
}

function checkClaims({ map }: Component): Finding[] {
  const pair = find(map, 'storageClaims');
  // The schema check reports a missing list.
  const list = asSequence(pair?.value);
  if (pair === undefined || list === undefined) return [];
  if (list.items.length === 0) {
    return [problem('operator/storage-claims', pair.key, noClaim, {}, 'spec.tiflash.spec.StorageClaims')];
  }
  return list.items.flatMap((item) => {
    const claim = asMap(item);
    const requests = mapAt(claim, 'resources', 'requests');
    if (scalarAt(requests, 'storage') !== undefined) return [];
    const at = claim?.pairs[0]?.key ?? item;
    const where = 'spec.tiflash.spec.StorageClaims.Resources.Requests';
    return [problem('operator/storage-claims', at, emptyClaim, {}, where)];
  });
}

function checkVolumes({ map, path }: Component): Finding[] {
  return itemsOf(map, 'storageVolumes').flatMap((item) => {
    const findings: Finding[] = [];
    const name = find(item.map, 'name');
    if (name === undefined || textOf(item.map, 'name') === '') {
      const where = `${path}.storageVolumes[${item.index}].name`;
      const at = name === undefined ? item.head : valuePlace(name);
      findings.push(problem('operator/storage-volume', at, noName, {}, where));
    }
    const size = find(item.map, 'storageSize');
    const text = textOf(item.map, 'storageSize');
    if (size !== undefined && text !== undefined && parseKubernetesQuantity(text) === undefined) {
      findings.push(problem('operator/storage-volume', valuePlace(size), noSize, { text }, ''));
    }
    return findings;
  });
}

/** The fields that name a volume, by component: the field, the switch that enables it, and the switch's default. */
const volumeNames: Readonly<Record<string, readonly (readonly [string, string, boolean])[]>> = {
  tikv: [
    ['raftLogVolumeName', 'separateRaftLog', false],
    ['rocksDBLogVolumeName', 'separateRocksDBLog', false],
  ],
  tidb: [['slowLogVolumeName', 'separateSlowLog', true]],
};

function checkVolumeNames({ name, map, path }: Component): Finding[] {
  return (volumeNames[name] ?? []).flatMap(([key, toggle, byDefault]) => {
    const pair = find(map, key);
    const text = textOf(map, key) ?? '';
    const on = booleanOf(textOf(map, toggle), 'kubernetes') ?? byDefault;
    if (pair === undefined || text === '' || !on) return [];
    const named = (list: string) => itemsOf(map, list).some((item) => textOf(item.map, 'name') === text);
    if (named('storageVolumes')) return [];
    if (named('additionalVolumes') && named('additionalVolumeMounts')) return [];
    return [problem('operator/volume-name', valuePlace(pair), noVolume, { key, text }, `${path}.volumeName`)];
  });
}
