/**
 * Validates the storage requests and the volume names of a TidbCluster's component, as TiDB Operator does. The paths
 * in the findings are spelled as TiDB Operator prints them, so some differ from the manifest's keys.
 */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { booleanOf } from '../../../../base/text/tree/scalar';
import { asMap, asSequence, find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { manifestError } from '../problem';
import { itemsOf, type ManifestComponent, textOf, valuePlace } from './component';

const missingStorageMessage = tr(
  '{where} requests no storage, so TiDB Operator stops working on the cluster. Add “requests: {storage: 100Gi}”; “limits” does not count.',
);
const missingClaimMessage = tr(
  'TiFlash has no volume to keep data on, so TiDB Operator stops working on the cluster. Add one to “storageClaims”.',
);
const emptyClaimMessage = tr(
  'This claim requests no storage, so TiDB Operator stops working on the cluster. Add “resources.requests.storage”.',
);
const missingNameMessage = tr(
  'This volume has no name, so TiDB Operator stops working on the cluster. Name it.',
);
const badSizeMessage = tr(
  '“{text}” is not a size that TiDB Operator accepts, so it stops working on the cluster. Write 100Gi: without B.',
);
const unknownVolumeMessage = tr(
  '“{key}” names the volume “{text}”, which is in neither “storageVolumes” nor “additionalVolumes” with a mount. Add it there, or correct the name.',
);

export function checkStorage(component: ManifestComponent): Finding[] {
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

function checkRequest({ map, path, head }: ManifestComponent, upstreamPath: string): Finding[] {
  const requests = find(map, 'requests');
  const scalar = scalarAt(asMap(requests?.value), 'storage');
  if (scalar !== undefined && scalar.text !== '') return [];
  const args = { where: path };
  return [
    manifestError(
      'operator/storage-request',
      requests?.key ?? head,
      missingStorageMessage,
      args,
      upstreamPath,
    ),
  ];
}

function checkClaims({ map }: ManifestComponent): Finding[] {
  const pair = find(map, 'storageClaims');
  // A missing list is skipped, because the check against the schema reports it.
  const list = asSequence(pair?.value);
  if (pair === undefined || list === undefined) return [];
  if (list.items.length === 0) {
    return [
      manifestError(
        'operator/storage-claims',
        pair.key,
        missingClaimMessage,
        {},
        'spec.tiflash.spec.StorageClaims',
      ),
    ];
  }
  return list.items.flatMap((item) => {
    const claim = asMap(item);
    const requests = mapAt(claim, 'resources', 'requests');
    if (scalarAt(requests, 'storage') !== undefined) return [];
    const place = claim?.pairs[0]?.key ?? item;
    const upstreamPath = 'spec.tiflash.spec.StorageClaims.Resources.Requests';
    return [manifestError('operator/storage-claims', place, emptyClaimMessage, {}, upstreamPath)];
  });
}

function checkVolumes({ map, path }: ManifestComponent): Finding[] {
  return itemsOf(map, 'storageVolumes').flatMap((item) => {
    const findings: Finding[] = [];
    const namePair = find(item.map, 'name');
    if (namePair === undefined || textOf(item.map, 'name') === '') {
      const upstreamPath = `${path}.storageVolumes[${item.index}].name`;
      const place = namePair === undefined ? item.head : valuePlace(namePair);
      findings.push(manifestError('operator/storage-volume', place, missingNameMessage, {}, upstreamPath));
    }
    const sizePair = find(item.map, 'storageSize');
    const text = textOf(item.map, 'storageSize');
    if (sizePair !== undefined && text !== undefined && parseKubernetesQuantity(text) === undefined) {
      findings.push(
        manifestError('operator/storage-volume', valuePlace(sizePair), badSizeMessage, { text }, ''),
      );
    }
    return findings;
  });
}

/** The fields that name a volume, by component: the field, the switch that enables it, and the switch's default. */
const volumeNameFields: Readonly<Record<string, readonly (readonly [string, string, boolean])[]>> = {
  tikv: [
    ['raftLogVolumeName', 'separateRaftLog', false],
    ['rocksDBLogVolumeName', 'separateRocksDBLog', false],
  ],
  tidb: [['slowLogVolumeName', 'separateSlowLog', true]],
};

/** Reports a field that names a volume which the component does not have. */
function checkVolumeNames({ name, map, path }: ManifestComponent): Finding[] {
  return (volumeNameFields[name] ?? []).flatMap(([key, switchKey, isOnByDefault]) => {
    const pair = find(map, key);
    const volumeName = textOf(map, key) ?? '';
    const isOn = booleanOf(textOf(map, switchKey), 'kubernetes') ?? isOnByDefault;
    if (pair === undefined || volumeName === '' || !isOn) return [];
    const isListedIn = (list: string) =>
      itemsOf(map, list).some((item) => textOf(item.map, 'name') === volumeName);
    if (isListedIn('storageVolumes')) return [];
    if (isListedIn('additionalVolumes') && isListedIn('additionalVolumeMounts')) return [];
    return [
      manifestError(
        'operator/volume-name',
        valuePlace(pair),
        unknownVolumeMessage,
        { key, text: volumeName },
        `${path}.volumeName`,
      ),
    ];
  });
}
