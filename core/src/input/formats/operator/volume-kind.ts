/** Decides from which Nodes the volumes of a set of Pods can be reached. */

import type { MapNode, ParsedFile, ScalarNode } from '../../../base/text/tree/node';
import { mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster } from '../../cluster/cluster';
import type { PodSet } from '../../cluster/pod-set';
import { objectsOf } from './kind';
import { itemsOf } from './validate/component';

/** The kinds, from the one that may bind a Pod most to the one that binds it least. */
const volumeKinds = ['local', 'unknown', 'zonal', 'shared', 'none'] as const;

/** A `local` volume is on one Node, a `zonal` one follows its Pod within a zone, and a `shared` one follows it anywhere. */
export type VolumeKind = (typeof volumeKinds)[number];

type Patterns = readonly (readonly [VolumeKind, RegExp])[];

/** The usual names of StorageClasses. `standard` and `default` are missing, because they differ between platforms. */
const kindsByName: Patterns = [
  ['local', /(?:^|-)(?:local|localpv|hostpath|instance-?store|ephemeral|topolvm)(?:-|$)/i],
  ['shared', /(?:^|-)(?:nfs|efs|azurefile|zrs)(?:-|$)/i],
  ['zonal', /(?:^|-)(?:gp[23]|io[12]|ebs|hyperdisk|pd-(?:ssd|balanced|standard)|alicloud-disk)(?:-|$)/i],
  ['zonal', /^(?:standard|premium)-rwo$/],
  // Azure's built-in classes are zone-redundant only in some clusters, so a Pod can rely only on its own zone.
  ['zonal', /^managed-(?:csi|premium)(?:-|$)/],
];

/** Longhorn and Portworx are missing, because their own settings decide where a volume can be reached. */
const kindsByProvisioner: Patterns = [
  ['local', /no-provisioner|[/.]local(?:-path)?$|^local(?:plugin)?\.|host-?path|topolvm|^zfs\.csi/],
  ['shared', /nfs|^(?:efs|file|filestore)\.csi\.|azure-file|\.csi\.ceph\.com$/],
  ['zonal', /^(?:ebs|pd|disk|diskplugin|cinder)\.csi\.|\/(?:aws-ebs|gce-pd|azure-disk|cinder)$|\.csi\.cbs$/],
];

function kindBy(patterns: Patterns, text = ''): VolumeKind {
  return patterns.find(([, pattern]) => pattern.test(text))?.[0] ?? 'unknown';
}

/** Returns whether the name of a storage class suggests local disks. This is only a heuristic. */
export function isLocalClass(name: string): boolean {
  return kindBy(kindsByName, name) === 'local';
}

/** Returns the StorageClass objects of a file. */
export function storageClassesIn({ documents }: ParsedFile): MapNode[] {
  return documents
    .flatMap(({ root }) => objectsOf(root))
    .filter((root) => textAt(root, 'kind') === 'StorageClass');
}

/** Attaches the StorageClasses of `files` to a cluster on Kubernetes. */
export function withStorageClasses(cluster: Cluster, files: readonly ParsedFile[]): Cluster {
  const { kubernetes } = cluster;
  const storageClasses = kubernetes === undefined ? [] : files.flatMap(storageClassesIn);
  return kubernetes && storageClasses.length > 0
    ? { ...cluster, kubernetes: { ...kubernetes, storageClasses } }
    : cluster;
}

/** Returns the `storageClassName` of each volume of a Pod. It is undefined for a volume of the default class. */
export function volumeClassesOf({ role, pods, spec }: PodSet): (ScalarNode | undefined)[] {
  const classOf = (map: MapNode) => scalarAt(map, 'storageClassName');
  const listed = (key: string) => itemsOf(pods, key).map(({ map }) => classOf(map));
  if (mapAt(spec, 'template') !== undefined) return listed('volumes');
  return [
    ...(['pd', 'tikv', 'pump'].includes(role) ? [classOf(pods)] : []),
    ...listed('storageClaims'),
    ...listed('storageVolumes').map((name) => name ?? classOf(pods)),
  ];
}

/** Returns the kind of a class. A StorageClass among the files of `clusters` takes precedence over the name. */
export function kindOfClass(name: ScalarNode | undefined, ...clusters: readonly Cluster[]): VolumeKind {
  if (name?.template) return 'unknown';
  const object = clusters
    .flatMap(({ kubernetes }) => kubernetes?.storageClasses ?? [])
    .find((root) =>
      name === undefined
        ? textAt(mapAt(root, 'metadata', 'annotations'), 'storageclass.kubernetes.io/is-default-class') ===
          'true'
        : textAt(mapAt(root, 'metadata'), 'name') === name.text,
    );
  const parameters = mapAt(object, 'parameters');
  if (/_ZRS$/i.test(textAt(parameters, 'skuName') ?? textAt(parameters, 'skuname') ?? '')) return 'shared';
  const text = name?.text ?? textAt(mapAt(object, 'metadata'), 'name') ?? '';
  const kinds = [kindBy(kindsByProvisioner, textAt(object, 'provisioner')), kindBy(kindsByName, text)];
  return kinds.find((kind) => kind !== 'unknown') ?? 'unknown';
}

/** Returns the kind of the volume that binds the Pods most. */
export function volumeKindOf(set: PodSet, ...clusters: readonly Cluster[]): VolumeKind {
  const kinds = volumeClassesOf(set).map((name) => kindOfClass(name, ...clusters));
  return volumeKinds.find((kind) => kinds.includes(kind)) ?? 'none';
}

/** Returns the kind of each Pod's volumes, by the Pod's id. */
export function volumeKindsByPod(cluster: Cluster): Map<string, VolumeKind> {
  return new Map(
    cluster.kubernetes?.podSets.flatMap((set) => {
      const kind = volumeKindOf(set, cluster);
      return set.instances.map((id) => [id, kind] as const);
    }),
  );
}
