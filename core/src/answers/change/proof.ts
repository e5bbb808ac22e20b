/** Checks that the actions of a plan lead to the wanted cluster. Any remaining difference is refused as not planned. */

import { tr } from '../../base/messages/message';
import type { Config } from '../../engines/placement/model/config';
import type { StoreLabel } from '../../engines/placement/model/store';
import { engineKey, labelValueIn } from '../../engines/placement/store/label';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { objectChanges } from '../../input/formats/operator/update/stored-object';
import { pdConfigOf, scheduleRows } from '../../model/description/settings/pd-config';
import { holdsRegions } from '../../model/description/stores';
import { analyseFile } from '../../workspace/workspace';
import type { ClusterState } from '../actions/action';
import { objectKey } from '../actions/kubectl-objects';
import { policyEntry, targetEntry } from '../actions/sql';
import { labelsKey, topologyText, type Values } from '../actions/stored-topology';
import { type Difference, differenceOf } from './difference/difference';
import { fullPath, type ManifestChange, objectsIn } from './difference/manifests';
import { unwrittenLabels } from './phases/labels';
import type { RefusalKind, Runbook } from './runbook';
import { ruleTexts, sqlEntries, writtenRules } from './state';

const notPlanned: RefusalKind = {
  reason: tr('Not planned: Regionwise knows no safe procedure for {subject}.'),
  instead: tr('Leave it out of this change, and do it by hand from TiDB’s documentation.'),
};

export function prove(book: Runbook): void {
  const left = [
    ...pdLeftovers(book),
    ...ruleLeftovers(book),
    ...(book.cluster.isKubernetes ? objectLeftovers(book) : topologyLeftovers(book)),
  ];
  for (const subject of new Set(left)) book.refuse(notPlanned, subject);
}

/** Returns the keys with a wrong end value. A changed key must have the wanted value, and any other its start value. */
function threeWay(old: Values, wanted: Values, start: Values, end: Values): string[] {
  const keys = new Set([old, wanted, start, end].flatMap((values) => [...values.keys()]));
  return [...keys].filter(
    (key) => end.get(key) !== (old.get(key) === wanted.get(key) ? start : wanted).get(key),
  );
}

function pdLeftovers(book: Runbook): string[] {
  const { start, state } = book;
  const { before, after, relabelled, added } = book.difference;
  const values = ({ schedule, replication: { maxReplicas, locationLabels, strictlyMatchLabel } }: Config) =>
    new Map([
      ...Object.entries(scheduleRows).map(
        ([field, [key]]) => [key, String(Reflect.get(schedule, field))] as const,
      ),
      ['max-replicas', `${maxReplicas}`],
      ['location-labels', `${locationLabels}`],
      ['strictly-match-label', `${strictlyMatchLabel}`],
    ]);
  // Read both files with one version, because PD keeps its values through an upgrade whatever the new defaults are.
  const written = (cluster: Cluster) =>
    values(pdConfigOf({ ...(cluster.running?.written ?? cluster), version: after.version }));
  const held = ({ cluster }: ClusterState) => values(cluster.view.config);
  const labels = new Map(state.cluster.stores.map(({ node, store }) => [node.id, store.labels]));
  const text = (own: readonly StoreLabel[] = []) =>
    own
      .flatMap(({ key, value }) => (key === engineKey ? [] : `${key}=${value}`.toLowerCase()))
      .sort()
      .join();
  const expected = ({ id, labels: own }: Instance) => [
    ...own,
    ...unwrittenLabels(book, id).filter(({ key }) => labelValueIn(own, key) === ''),
  ];
  const mislabelled = [...relabelled, ...added].filter(
    (one) => one.host !== undefined && holdsRegions(one) && text(labels.get(one.id)) !== text(expected(one)),
  );
  return [
    ...threeWay(written(before), written(after), held(start), held(state)),
    ...mislabelled.map(({ id }) => `${id} > ${labelsKey}`),
  ];
}

function ruleLeftovers({ start, state, sides, difference: { before, after, placement } }: Runbook): string[] {
  const wanted = writtenRules(after);
  const isOpen =
    sides.today.description.openIsolation.length + sides.wanted.description.openIsolation.length > 0;
  const rules =
    wanted === undefined || isOpen
      ? []
      : threeWay(
          ruleTexts(writtenRules(before)),
          ruleTexts(wanted),
          ruleTexts(start.cluster.rules),
          ruleTexts(state.cluster.rules),
        );
  // Without a rule file, PD's default rule follows the replication settings, each of which may have drifted.
  const followsSettings = (name: string) =>
    name === 'pd/default' && placement.ruleFiles.length + placement.droppedRules.length === 0;
  const sql = sqlEntries(after);
  const names = [
    ...placement.policies.map(({ policy }) => policyEntry(policy.name)),
    ...placement.droppedPolicies.map(policyEntry),
    ...placement.attached.map(({ target }) => targetEntry(target)),
  ];
  return [
    ...rules.filter((name) => !followsSettings(name)),
    ...names.filter((name) => state.sql.get(name) !== sql.get(name)),
  ];
}

/** Reads the topology that the commands leave like a file, and returns its differences from the wanted topology. */
function topologyLeftovers({ state, difference: { before, after } }: Runbook): string[] {
  const [end] = analyseFile('topology.yaml', topologyText(state.topology)).read.clusters;
  if (end === undefined) return [after.path];
  const { added, removed, redeployed, relabelled, settings, fields } = differenceOf(
    { ...end, kind: before.kind, version: after.version },
    after,
  );
  return [
    ...(state.cluster.version === after.version.value ? [] : [after.version.value]),
    // A store that appears only in a dump is running, although no stored topology lists it.
    ...[
      ...added.filter(({ id }) => !state.topology.servers.has(id)),
      ...removed,
      ...redeployed.map(([old]) => old),
      ...relabelled,
    ].map(({ id }) => id),
    ...settings.map(({ section, key }) => `${section} > ${key}`),
    ...fields.map(({ owner, name }) => `${owner} > ${name}`),
  ];
}

/** Returns the Kubernetes objects and fields that differ from the wanted manifests after the last command. */
function objectLeftovers({ state, difference }: Runbook): string[] {
  const wanted = objectsIn(difference.after);
  const nameOf = (key: string, path: readonly string[]) => `${key} > ${path.join('.')}`;
  const respelled = difference.manifests
    .filter((change) => isRespelled(change, difference))
    .map((change) => nameOf(objectKey(change.manifest), fullPath(change)));
  return [
    ...[...wanted].flatMap(([key, object]) => {
      const end = state.objects.get(key);
      return end === undefined ? key : objectChanges(end, object).map(([path]) => nameOf(key, path));
    }),
    // A Cluster object may be in a file that was not given, so it is no leftover.
    ...[...state.objects].flatMap(([key, { kind }]) => (wanted.has(key) || kind === 'Cluster' ? [] : key)),
  ].filter((name) => !respelled.includes(name));
}

/** Returns true if only the spelling of a configuration changes, which needs no restart. */
function isRespelled({ what, sets: [set] }: ManifestChange, { settings, kept }: Difference): boolean {
  const isOwn = ({ id }: { readonly id: string }) => set?.instances.includes(id);
  return what === 'config' && kept.some(isOwn) && !settings.some(({ instances }) => instances.some(isOwn));
}
