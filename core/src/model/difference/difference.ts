/** Compares today's cluster with the wanted cluster: instances, settings, fields, manifests, placement and hardware. */

import { groupBy } from '../../base/collections/maps';
import { isTombstone } from '../../input/cluster/as-running';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { sameLabels } from '../../input/formats/pd/apply';
import type { GitOpsOwner } from './gitops-owner';
import { type HardwareChange, hardwareChanges } from './hardware';
import { type ManifestChange, manifestChanges, manifestsOf } from './manifests';
import { type PlacementChanges, placementChanges } from './placement';
import { s3LocationMove } from './s3-location';
import { type InstancePair, type SettingChange, settingChanges } from './settings';
import { clashes, deployedAs, type FieldChange, fieldChanges } from './tiup-fields';

/**
 * The differences between today's cluster (`before`) and the wanted cluster (`after`). They need no simulation, so
 * lenses can show them.
 */
export interface Difference {
  readonly before: Cluster;
  readonly after: Cluster;
  readonly added: readonly Instance[];
  /** The instances to remove. A store that appears only in a dump is never removed, because no edit asks for that. */
  readonly removed: readonly Instance[];
  /** Pairs in which the old instance must leave before the new one starts: they share an address, port or directory. */
  readonly redeployed: readonly InstancePair[];
  /** The instances that stay, as the wanted cluster describes them. */
  readonly kept: readonly Instance[];
  /** The stores that stay and get other labels. */
  readonly relabelled: readonly Instance[];
  /**
   * True if TiFlash changes its architecture (local disks or S3) or its S3 location. All old TiFlash nodes are then
   * replaced.
   */
  readonly switchesTiflash: boolean;
  readonly settings: readonly SettingChange[];
  /** Changed shared settings that affect only new instances, which simply start with the new values. */
  readonly inherited: readonly SettingChange[];
  /** The changed fields of a TiUP topology, such as ports and directories. */
  readonly fields: readonly FieldChange[];
  readonly manifests: readonly ManifestChange[];
  readonly placement: PlacementChanges;
  readonly hardware: readonly HardwareChange[];
}

/** Compares two clusters. Instances match by role and address. The dumps of `today` take precedence over its file. */
export function differenceOf(today: Cluster, after: Cluster): Difference {
  // `absent` are the instances that only the file has, and `unlisted` those that only a dump has.
  const { absent, unlisted } = today.running ?? {};
  // An absent instance is not deployed. The exception is a Tombstone store, which counts as deployed until it is
  // pruned.
  const isDeployed = (instance: Instance) => !absent?.has(instance) || isTombstone(today, instance);
  const before = absent?.size ? { ...today, instances: today.instances.filter(isDeployed) } : today;
  const usesS3BySide = [before, after]
    .map(({ instances }) => instances.find(({ role }) => role === 'tiflash'))
    .map((tiflash) => tiflash && isInS3(tiflash));
  const switchesTiflash =
    (usesS3BySide.includes(true) && usesS3BySide.includes(false)) ||
    s3LocationMove(before, after) !== undefined;
  const reusable = before.instances.filter(({ role }) => role !== 'tiflash' || !switchesTiflash);
  const pairs = pairsOf(reusable, after.instances);
  const fields = fieldChanges(before, after, pairs);
  const withImmutableChange = new Set(
    fields.flatMap(({ isEditable, instance }) => (isEditable ? [] : [instance])),
  );
  // A changed TiFlash mode needs a redeployment. An instance without a YAML `node` appears only in a dump, so its
  // mode and its settings are unknown and are not compared.
  const kept = pairs.filter(
    ([was, now]) =>
      !withImmutableChange.has(now) && (was.node === undefined || was.tiflashMode === now.tiflashMode),
  );
  const redeployed = [
    ...pairs.filter((pair) => !kept.includes(pair)),
    ...clashingPairs(before, after, reusable, new Set(pairs.flat())),
  ];
  const paired = new Set([...kept, ...redeployed].flat());
  const compared = kept.filter(([was]) => was.node !== undefined);
  const comparedInstances = new Set(compared.map(([, now]) => now));
  const uncomparedInstances = after.instances.filter((one) => !comparedInstances.has(one));
  const keptChanges = settingChanges(before, after, compared);
  // Maps each of today's instances to the same instance as its file describes it, without the dumps' corrections.
  const asInFile = new Map(pairsOf(before.instances, (today.running?.written ?? before).instances));
  const dumpedBytes = new Map(
    [...(today.running?.storeOf ?? [])].map(([{ id }, { capacityBytes }]) => [id, capacityBytes?.value]),
  );
  // Find the changes of shared settings that affect only `uncomparedInstances`. Pairing each instance with itself rules out
  // changes of its own settings, and so leaves only the shared ones.
  const sharedChanges = settingChanges(
    before,
    after,
    uncomparedInstances.map((one) => [one, one]),
  ).filter(
    ({ section, key }) => !keptChanges.some((change) => change.section === section && change.key === key),
  );
  return {
    before,
    after,
    added: after.instances.filter((one) => !paired.has(one)),
    removed: before.instances.filter((one) => !paired.has(one) && !unlisted?.has(one)),
    redeployed,
    kept: kept.map(([, now]) => now),
    relabelled: kept.flatMap(([was, now]) => (isRelabelled(asInFile.get(was) ?? was, now) ? [now] : [])),
    switchesTiflash,
    // A setting that PD persists is in force for the whole cluster, even if no PD member stays.
    settings: [
      ...keptChanges,
      ...sharedChanges.filter(({ catalogueEntry }) => catalogueEntry?.persisted === true),
    ],
    inherited: sharedChanges.filter(({ catalogueEntry }) => catalogueEntry?.persisted !== true),
    fields,
    manifests: manifestChanges(before, after),
    placement: placementChanges(before, after),
    hardware: hardwareChanges(
      kept.map(([was, now]) => [asInFile.get(was) ?? was, now]),
      (id) => dumpedBytes.get(id),
    ),
  };
}

/** Pairs old and new instances by identity. If a file lists an address twice by mistake, duplicates pair up in order. */
function pairsOf(before: readonly Instance[], after: readonly Instance[]): InstancePair[] {
  const old = groupBy(before, identityOf);
  const countByIdentity = new Map<string, number>();
  return after.flatMap((now): InstancePair[] => {
    const identity = identityOf(now);
    const count = countByIdentity.get(identity) ?? 0;
    countByIdentity.set(identity, count + 1);
    const oldMatches = old.get(identity);
    return oldMatches === undefined ? [] : [[oldMatches[count] ?? oldMatches[0], now]];
  });
}

function identityOf({ role, id }: Instance): string {
  return `${role} ${id.toLowerCase()}`;
}

function isInS3({ tiflashMode }: Instance): boolean {
  return tiflashMode === 'write' || tiflashMode === 'compute';
}

/** Returns true if a store's labels change. Always false for a Pod, which gets its labels from its Node. */
function isRelabelled(was: Instance, now: Instance): boolean {
  return (
    now.host !== undefined &&
    (now.role === 'tikv' || now.role === 'tiflash') &&
    !sameLabels(was.labels, now.labels)
  );
}

/** Pairs leftover instances that clash: the new one needs the name, port or directory of the old one. */
function clashingPairs(
  before: Cluster,
  after: Cluster,
  old: readonly Instance[],
  paired: ReadonlySet<Instance>,
): InstancePair[] {
  const unpairedOld = new Set(old.filter((one) => !paired.has(one)));
  return after.instances.flatMap((now): InstancePair[] => {
    const was = paired.has(now)
      ? undefined
      : [...unpairedOld].find((one) => clashes(deployedAs(before, one), deployedAs(after, now)));
    return was !== undefined && unpairedOld.delete(was) ? [[was, now]] : [];
  });
}

/** Returns the owner that either side shows. Often only today's manifests are saved from Kubernetes, with its labels. */
export function ownerOf({ before, after }: Difference): GitOpsOwner | undefined {
  return [before, after].flatMap(manifestsOf).find(({ owner }) => owner)?.owner;
}
