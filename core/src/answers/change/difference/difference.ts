/** Compares today's cluster with the wanted cluster: instances, settings, fields, manifests and placement. */

/** The differences between today's cluster and the wanted cluster. They need no simulation, so lenses can show them. */
import { groupBy } from '../../../base/collections/maps';
import { isTombstone } from '../../../input/cluster/as-running';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { sameLabels } from '../../../input/formats/pd/apply';
import { type ManifestChange, manifestChanges } from './manifests';
import { type PlacementChanges, placementChanges } from './placement';
import { movedPlace } from './s3-place';
import { type Kept, type SettingChange, settingChanges } from './settings';
import { clashes, deployedAs, type FieldChange, fieldChanges } from './tiup-fields';

export interface Difference {
  readonly before: Cluster;
  readonly after: Cluster;
  readonly added: readonly Instance[];
  /** The instances to remove. A store that appears only in a dump is never removed, because no edit asks for that. */
  readonly removed: readonly Instance[];
  /** Pairs in which the old instance must leave before the new one starts: they share an address, port or directory. */
  readonly redeployed: readonly Kept[];
  /** The instances that stay, as the wanted cluster describes them. */
  readonly kept: readonly Instance[];
  readonly relabelled: readonly Instance[];
  /** True if TiFlash changes its architecture or its S3 location. All old TiFlash nodes are then replaced. */
  readonly switchesTiflash: boolean;
  readonly settings: readonly SettingChange[];
  /** Changed shared settings that affect no instance that stays. The new instances start with these values. */
  readonly inherited: readonly SettingChange[];
  readonly fields: readonly FieldChange[];
  readonly manifests: readonly ManifestChange[];
  readonly placement: PlacementChanges;
}

/** Compares two clusters. Instances match by role and address. The dumps of `today` take precedence over its file. */
export function differenceOf(today: Cluster, after: Cluster): Difference {
  const { absent, unlisted } = today.running ?? {};
  // The deployer lists a Tombstone store until it is pruned.
  const isDeployed = (one: Instance) => !absent?.has(one) || isTombstone(today, one);
  const before = absent?.size ? { ...today, instances: today.instances.filter(isDeployed) } : today;
  const kinds = [before, after]
    .map(({ instances }) => instances.find(({ role }) => role === 'tiflash'))
    .map((one) => one && isInS3(one));
  const switchesTiflash =
    (kinds.includes(true) && kinds.includes(false)) || movedPlace(before, after) !== undefined;
  const staying = before.instances.filter(({ role }) => role !== 'tiflash' || !switchesTiflash);
  const pairs = pairsOf(staying, after.instances);
  const fields = fieldChanges(before, after, pairs);
  const fixed = new Set(fields.flatMap(({ isEditable, instance }) => (isEditable ? [] : [instance])));
  // A store that appears only in a dump has no known settings to compare.
  const kept = pairs.filter(
    ([was, now]) => !fixed.has(now) && (was.node === undefined || was.tiflashMode === now.tiflashMode),
  );
  const redeployed = [
    ...pairs.filter((pair) => !kept.includes(pair)),
    ...clashing(before, after, staying, new Set(pairs.flat())),
  ];
  const paired = new Set([...kept, ...redeployed].flat());
  const compared = kept.filter(([was]) => was.node !== undefined);
  const stays = new Set(compared.map(([, now]) => now));
  const fresh = after.instances.filter((one) => !stays.has(one));
  const felt = settingChanges(before, after, compared);
  const written = new Map(pairsOf(before.instances, (today.running?.written ?? before).instances));
  const shared = settingChanges(
    before,
    after,
    fresh.map((one) => [one, one]),
  ).filter(({ section, key }) => !felt.some((one) => one.section === section && one.key === key));
  return {
    before,
    after,
    added: after.instances.filter((one) => !paired.has(one)),
    removed: before.instances.filter((one) => !paired.has(one) && !unlisted?.has(one)),
    redeployed,
    kept: kept.map(([, now]) => now),
    relabelled: kept.flatMap(([was, now]) => (isRelabelled(written.get(was) ?? was, now) ? [now] : [])),
    switchesTiflash,
    settings: [...felt, ...shared.filter(({ known }) => known?.persisted === true)],
    inherited: shared.filter(({ known }) => known?.persisted !== true),
    fields,
    manifests: manifestChanges(before, after),
    placement: placementChanges(before, after),
  };
}

/** Pairs old and new instances by identity. If a file lists an address twice by mistake, duplicates pair up in order. */
function pairsOf(before: readonly Instance[], after: readonly Instance[]): Kept[] {
  const old = groupBy(before, identityOf);
  const seen = new Map<string, number>();
  return after.flatMap((now): Kept[] => {
    const identity = identityOf(now);
    const count = seen.get(identity) ?? 0;
    seen.set(identity, count + 1);
    const twins = old.get(identity);
    return twins === undefined ? [] : [[twins[count] ?? twins[0], now]];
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

function clashing(
  before: Cluster,
  after: Cluster,
  old: readonly Instance[],
  paired: ReadonlySet<Instance>,
): Kept[] {
  const free = new Set(old.filter((one) => !paired.has(one)));
  return after.instances.flatMap((now): Kept[] => {
    const was = paired.has(now)
      ? undefined
      : [...free].find((one) => clashes(deployedAs(before, one), deployedAs(after, now)));
    return was !== undefined && free.delete(was) ? [[was, now]] : [];
  });
}
