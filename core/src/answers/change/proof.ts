/**
 * Checks that the steps of a runbook lead to the wanted cluster. A leftover is a value that is still wrong after the
 * last step. Each leftover causes a "Not planned" refusal.
 */

import { tr } from '../../base/messages/message';
import type { Config } from '../../engines/placement/model/config';
import type { StoreLabel } from '../../engines/placement/model/store';
import { engineKey, labelValueIn } from '../../engines/placement/store/label';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { objectChanges } from '../../input/formats/operator/update/stored-object';
import { pdConfigOf, scheduleRows } from '../../model/description/settings/pd-config';
import { holdsRegions } from '../../model/description/stores';
import { type Difference, differenceOf } from '../../model/difference/difference';
import { objectKey } from '../../model/difference/kubectl-objects';
import { fullPath, type ManifestChange, objectsIn } from '../../model/difference/manifests';
import { analyseFile } from '../../workspace/workspace';
import type { ClusterState } from '../actions/action';
import { policyEntry, targetEntry } from '../actions/sql';
import { labelsKey, topologyText, type YamlValues } from '../actions/stored-topology';
import { unwrittenLabels } from './phases/labels';
import type { RefusalKind, Runbook } from './runbook';
import { followsRules, ruleTexts, sqlEntries, writtenRules } from './state';

const notPlanned: RefusalKind = {
  reason: tr('Not planned: Regionwise knows no safe procedure for {subject}.'),
  instead: tr('Leave it out of this change, and do it by hand from TiDB’s documentation.'),
};

export function refuseLeftovers(runbook: Runbook): void {
  const leftovers = [
    ...pdLeftovers(runbook),
    ...ruleLeftovers(runbook),
    ...(runbook.described.isKubernetes ? objectLeftovers(runbook) : topologyLeftovers(runbook)),
  ];
  for (const subject of new Set(leftovers)) runbook.refuse(notPlanned, subject);
}

/**
 * Returns the keys that have a wrong value after the last step.
 * - `old` and `wanted` are the values in today's file and in the wanted file.
 * - `start` and `end` are the values in the cluster before the first step and after the last.
 *
 * A key on which the files differ must end with the wanted value. Any other key must keep its start value.
 */
function wrongKeys(old: YamlValues, wanted: YamlValues, start: YamlValues, end: YamlValues): string[] {
  const keys = new Set([old, wanted, start, end].flatMap((values) => [...values.keys()]));
  return [...keys].filter(
    (key) => end.get(key) !== (old.get(key) === wanted.get(key) ? start : wanted).get(key),
  );
}

/** Returns PD's settings and the store labels that are wrong after the last step. */
function pdLeftovers(runbook: Runbook): string[] {
  const { start, state } = runbook;
  const { before, after, relabelled, added } = runbook.difference;
  const settingsOf = ({
    schedule,
    replication: { maxReplicas, locationLabels, strictlyMatchLabel },
  }: Config) =>
    new Map([
      ...Object.entries(scheduleRows).map(
        ([field, [key]]) => [key, String(Reflect.get(schedule, field))] as const,
      ),
      ['max-replicas', `${maxReplicas}`],
      ['location-labels', `${locationLabels}`],
      ['strictly-match-label', `${strictlyMatchLabel}`],
    ]);
  // Read both files with the defaults of the wanted version, because PD keeps its values through an upgrade whatever
  // the new defaults are. `running.written` is the cluster as its files describe it, without the dumps.
  const fileSettings = (cluster: Cluster) =>
    settingsOf(pdConfigOf({ ...(cluster.running?.written ?? cluster), version: after.version }));
  const stateSettings = ({ described }: ClusterState) => settingsOf(described.view.config);
  const labels = new Map(state.described.stores.map(({ node, store }) => [node.id, store.labels]));
  const labelsText = (storeLabels: readonly StoreLabel[] = []) =>
    storeLabels
      .flatMap(({ key, value }) => (key === engineKey ? [] : `${key}=${value}`.toLowerCase()))
      .sort()
      .join();
  // A store also keeps the labels that were set only in PD.
  const expectedLabels = ({ id, labels: storeLabels }: Instance) => [
    ...storeLabels,
    ...unwrittenLabels(runbook, id).filter(({ key }) => labelValueIn(storeLabels, key) === ''),
  ];
  const mislabelled = [...relabelled, ...added].filter(
    (instance) =>
      instance.host !== undefined &&
      holdsRegions(instance) &&
      labelsText(labels.get(instance.id)) !== labelsText(expectedLabels(instance)),
  );
  return [
    ...wrongKeys(
      fileSettings(before),
      fileSettings(after),
      stateSettings(start),
      stateSettings(state),
    ).filter((key) => key !== 'max-replicas' || !followsRules(runbook.difference)),
    ...mislabelled.map(({ id }) => `${id} > ${labelsKey}`),
  ];
}

/**
 * Returns what is still wrong after the last step: placement rules, policies, and the policies' targets, such as
 * tables.
 */
function ruleLeftovers({ start, state, sides, difference: { before, after, placement } }: Runbook): string[] {
  const wanted = writtenRules(after);
  // `openIsolation` lists the rules that isolate by a label whose values are unknown. If there are any, the rules
  // cannot be compared.
  const isIsolationUnknown =
    sides.today.described.openIsolation.length + sides.wanted.described.openIsolation.length > 0;
  const rules =
    wanted === undefined || isIsolationUnknown
      ? []
      : wrongKeys(
          ruleTexts(writtenRules(before)),
          ruleTexts(wanted),
          ruleTexts(start.described.rules),
          ruleTexts(state.described.rules),
        );
  // PD's default rule is not compared if no rule file changes. The rule then only mirrors the replication settings,
  // whose values in PD may differ from those in the files.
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

/** Parses the topology as it is after the last command, and returns its differences from the wanted topology. */
function topologyLeftovers({ state, difference: { before, after } }: Runbook): string[] {
  const [end] = analyseFile('topology.yaml', topologyText(state.topology)).read.clusters;
  if (end === undefined) return [after.path];
  const { added, removed, redeployed, relabelled, settings, fields } = differenceOf(
    { ...end, kind: before.kind, version: after.version },
    after,
  );
  return [
    ...(state.described.version === after.version.value ? [] : [after.version.value]),
    // `added` has the wanted instances that the final topology's text lacks. Some of them exist anyway, such as a store
    // known only from a dump. Those are in `state.topology.servers`, and are skipped.
    ...[
      ...added.filter(({ id }) => !state.topology.servers.has(id)),
      ...removed,
      ...redeployed.map(([old]) => old),
      ...relabelled,
    ].map(({ id }) => id),
    ...settings.map(({ section, key }) => `${section} > ${key}`),
    // No step changes `ssh_type`, and a change that asks for it is refused. The final topology cannot be compared on
    // it, because its new nodes make it look like a user's file.
    ...fields.flatMap(({ owner, name }) => (name === 'ssh_type' ? [] : `${owner} > ${name}`)),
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
    // Unwanted objects are leftovers too. The kind `Cluster` is exempt, because it may be in a file that was not given.
    ...[...state.objects].flatMap(([key, { kind }]) => (wanted.has(key) || kind === 'Cluster' ? [] : key)),
  ].filter((name) => !respelled.includes(name));
}

/** Returns true if only the spelling of a configuration changes, which needs no restart. */
function isRespelled({ what, sets: [set] }: ManifestChange, { settings, kept }: Difference): boolean {
  const isInSet = ({ id }: { readonly id: string }) => set?.instances.includes(id);
  return (
    what === 'config' && kept.some(isInSet) && !settings.some(({ instances }) => instances.some(isInSet))
  );
}
