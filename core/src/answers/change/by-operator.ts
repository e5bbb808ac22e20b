/** Finds the parts of a change that TiDB Operator or Kubernetes would refuse, or would accept without effect. */

import { roleName } from '../../base/facts/roles';
import { atLeast } from '../../base/facts/versions';
import { message, type Template, tr } from '../../base/messages/message';
import { asObject, type Json, sameJson } from '../../base/text/json/value';
import { asMap, asSequence, mapAt, textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet, Zones } from '../../input/cluster/pod-set';
import { findPath } from '../../input/formats/keys';
import { effectiveJson } from '../../input/formats/operator/json';
import { judgeUpdate } from '../../input/formats/operator/judge';
import { untypedMounts } from '../../input/formats/operator/needs-release';
import { isZoneSpread, requiredZones, selectedZone } from '../../input/formats/operator/scheduling';
import { celRules } from '../../input/schemas/operator/cel-rules';
import { counterpart, manifestsOf } from '../../model/difference/manifests';
import { podSetsWith } from './kubectl';
import type { Phase, RefusalKind } from './runbook';

/** Uses a finding's message, unchanged, as the reason of a refusal. */
const problemAsReason = tr('{problem}');

const refusals = {
  volumes: {
    reason: problemAsReason,
    instead: tr(
      'Keep the volumes and their order; only grow them or append at the end. Smaller ones need a new group of Pods.',
    ),
  },
  manifest: {
    reason: problemAsReason,
    instead: tr('Keep it as it is. Only a new group of Pods or a new cluster can have the new value.'),
  },
  resizing: {
    reason: tr('The volumes of {subject} are being resized, and a scale-in would stop that.'),
    instead: tr('Wait until all volume claims have their new size, then scale in.'),
  },
  tls: {
    reason: tr(
      'A rolling restart cannot switch TLS between the components: restarted Pods could not talk to the others.',
    ),
    instead: tr(
      'Create a new cluster with it and bring the data over. Or follow “Enable TLS between TiDB Components” in TiDB Operator’s manual by hand, in a maintenance window: PD’s peer URLs must change too.',
    ),
  },
  suspended: {
    reason: tr('suspendAction stops all Pods of a component at once.'),
    instead: tr('Do it by hand in a maintenance window, as a change of its own.'),
  },
  slots: {
    reason: tr('Regionwise does not plan with delete-slots, so its steps would be about the wrong Pods.'),
    instead: tr(
      'Compare without the annotation to see whether the rest has room. Then change it and replicas in one patch.',
    ),
  },
  zones: {
    reason: tr(
      'The Pods of {subject} may now run only in {zones}. A Pod whose volume is in another zone would stay Pending after its restart.',
    ),
    instead: tr(
      'Add a new group of Pods there (a second TidbCluster, or a new group), then scale this one in.',
    ),
  },
  pdGroup: {
    reason: tr(
      'TiDB Operator v2.0 fails on a cluster with two PDGroups, so one cannot take over from another.',
    ),
    instead: tr('Keep the PDGroup and its name, and change its fields.'),
  },
  pdMode: {
    reason: tr('TiDB Operator v2.0 takes the mode of PD only when the PDGroup is created.'),
    instead: tr('Keep it as it is, or create a new cluster with the new mode.'),
  },
  noCluster: {
    reason: tr('Only the new files have the Cluster {subject}, so what changes in it is unknown.'),
    instead: tr('Add it to the old files. `kubectl get cluster {subject} -o yaml` prints it.'),
  },
  paused: {
    reason: tr('The operator changes no Pods while the cluster is paused, so the steps would not end.'),
    instead: tr('Change paused on its own, and make the other changes while it is false.'),
  },
} satisfies Record<string, RefusalKind>;

const risks = {
  webhook: tr(
    'If TiDB Operator’s webhook is on, it refuses a new [{section}] in the manifest. Then leave that out: what pd-ctl sets is in force.',
  ),
  bound: tr(
    'Volumes do not move with their Pods. A Pod of {subject} stays Pending if the new {key} rules out the Node or zone of its volume.',
  ),
  scheduling: tr(
    '{key} decides on which Nodes the Pods of {subject} may run, and no file shows the Nodes. A restarted Pod may stay Pending, or land beside other Pods. Compare it with the labels and taints of the Nodes first.',
  ),
  storageClass: tr('A new storageClassName applies to new volumes. The data is not moved to other storage.'),
};

/** Findings with these codes are not reported, because the runbook orders its steps so that the problem cannot occur. */
const avoidedByStepOrder =
  /tiflash-|component-removed|claims-appended|config-not-loaded|resize-and-scale|region-size/;
/** Findings with these codes become risks instead of refusals. */
const onlyRisky = /policy-moves-nothing|storage-class-changed|local-asks-more|webhook/;

/** The messages of the validation rules that depend on the field `spec.bootstrapped`. */
const bootstrapMessages: readonly Template[] = [
  celRules['replicas-before-bootstrap'].template,
  celRules['bootstrapped-stays'].template,
];

/** Checks each changed manifest as an update of the old one. Also refuses a scale-in while volumes are being resized. */
const checkUpdates: Phase = (runbook) => {
  const { before, after, removed } = runbook.difference;
  const isDowngrade = !atLeast(after.version.value, before.version.value);
  for (const manifest of manifestsOf(after)) {
    const old = counterpart(manifest, manifestsOf(before));
    const findings = old === undefined ? [] : judgeUpdate(manifest.root, old.root);
    for (const { code, message: problem, at } of findings) {
      // Skip the findings that depend on `bootstrapped`, unless the old manifest explicitly sets it to false. TiDB
      // Operator sets that field when PD first runs, so manifests in git do not have it.
      if (
        bootstrapMessages.includes(problem.template) &&
        textAt(mapAt(old?.root, 'spec'), 'bootstrapped') !== 'false'
      )
        continue;
      // Skip a downgrade of the whole cluster too, because another check refuses it.
      if (avoidedByStepOrder.test(code) || (isDowngrade && code === 'k8s/downgrade')) continue;
      // A finding about a section of PD's configuration applies only if TiDB Operator's webhook is on, so it is
      // reported as a risk.
      if ('section' in problem.args) runbook.risks.push(message(risks.webhook, problem.args));
      else if (onlyRisky.test(code)) runbook.risks.push(problem);
      else {
        const kind = code.includes('storage') ? refusals.volumes : refusals.manifest;
        runbook.refuse(kind, `${manifest.kind} ${manifest.name}`, { problem }, at);
      }
    }
    for (const role of new Set(removed.map((one) => one.role))) {
      const conditions =
        asSequence(findPath(old?.root, `status.${role}.conditions`)?.value)?.items.map(asMap) ?? [];
      const isResizing = conditions.some(
        (one) => textAt(one, 'type') === 'ComponentVolumeResizing' && textAt(one, 'status') === 'True',
      );
      if (isResizing) runbook.refuse(refusals.resizing, roleName(role));
    }
  }
};

function isEnabledInSpec(cluster: Cluster, key: string): boolean {
  return manifestsOf(cluster).some(
    ({ root }) => effectiveJson(findPath(root, `spec.${key}`)?.value, undefined) === true,
  );
}

/** Returns the `delete-slots` annotations as comparable text. They select the Pods that a scale-in removes. */
function deleteSlots(cluster: Cluster): string {
  return manifestsOf(cluster)
    .flatMap(({ root }) =>
      Object.entries(asObject(effectiveJson(findPath(root, 'metadata.annotations')?.value, undefined)) ?? {}),
    )
    .filter(([key]) => key.endsWith('/delete-slots'))
    .sort()
    .join()
    .replaceAll(' ', '');
}

/** Checks the switches that affect how TiDB Operator works: TLS, suspension, `delete-slots` and `paused`. */
const checkClusterSwitches: Phase = (runbook) => {
  const { before, after, manifests: changes } = runbook.difference;
  const placeOf = (key: string) => changes.find(({ path }) => path[0] === key)?.at;
  if (
    after.kind === 'tidbcluster' &&
    isEnabledInSpec(before, 'tlsCluster.enabled') !== isEnabledInSpec(after, 'tlsCluster.enabled')
  )
    runbook.refuse(refusals.tls, 'tlsCluster', {}, placeOf('tlsCluster'));
  const suspension = changes.find(
    ({ path, value }) => path.includes('suspendAction') && JSON.stringify(value).includes('true'),
  );
  if (suspension !== undefined) runbook.refuse(refusals.suspended, 'suspendAction', {}, suspension.at);
  if (deleteSlots(before) !== deleteSlots(after)) runbook.refuse(refusals.slots, 'delete-slots');
  // If the wanted cluster is paused, only `quiet` changes are possible: those that touch no Pod. If only today's
  // cluster is paused, volumes cannot grow, because the runbook resizes them before it ends the pause.
  const isBlockedByPause = changes.some(({ what }) =>
    isEnabledInSpec(after, 'paused')
      ? what !== 'quiet'
      : what === 'volumes' && isEnabledInSpec(before, 'paused'),
  );
  if (isBlockedByPause) runbook.refuse(refusals.paused, 'paused', {}, placeOf('paused'));
  if (changes.some(({ changesClass }) => changesClass)) runbook.risks.push(message(risks.storageClass));
};

/** Checks the objects of TiDB Operator v2. */
const checkGroups: Phase = (runbook) => {
  for (const { manifest, path, value, at } of runbook.difference.manifests) {
    const { kind, name, root } = manifest;
    // An empty `path` means that the whole object is created, or deleted if `value` is null.
    if (kind === 'cluster' && path.length === 0) runbook.refuse(refusals.noCluster, name, {}, at);
    if (kind === 'pdgroup' && path.length === 0 && value !== null)
      runbook.refuse(refusals.pdGroup, name, {}, at);
    if (kind === 'pdgroup' && path.at(-1) === 'mode') runbook.refuse(refusals.pdMode, 'mode', {}, at);
    const writesVolumes = path.length === 0 ? value !== null : path.at(-1) === 'volumes';
    if (writesVolumes) runbook.risks.push(...untypedMounts(root).map((one) => one.message));
  }
};

/**
 * Returns the zones to which Kubernetes restricts the Pods. For a v2 group only the Pod overlay counts, because the
 * group's scheduling policy affects only new Pods.
 */
function allowedZones({ pods, scheduling }: PodSet, kind: string): Zones | undefined {
  if (kind === 'tidbcluster') return scheduling.zones;
  const pod = asMap(findPath(pods, 'overlay.pod.spec')?.value);
  return selectedZone(pod) ?? requiredZones(asMap(findPath(pod, 'affinity')?.value), false);
}

/** Matches the fields that decide on which Nodes a Pod may run. */
const schedulingFields =
  /\b(?:nodeSelector|nodeName|affinity|topologySpreadConstraints|tolerations|schedulerName|schedulingGates|priorityClassName|runtimeClassName)\b/;

/** Returns true if the new list has every item of the old one. */
function keepsItems(old: Json | undefined, value: Json): boolean {
  const items = (list: Json | undefined): readonly Json[] => (Array.isArray(list) ? list : []);
  return items(old).every((item) => items(value).some((other) => sameJson(item, other)));
}

/** Checks changes to Pod scheduling. A volume is bound to its zone, and a local volume to its Node. */
const checkPodScheduling: Phase = (runbook) => {
  const { before, after, kept, manifests: changes } = runbook.difference;
  const oldPods = podSetsWith(before, kept);
  for (const { object, set } of podSetsWith(after, kept)) {
    const oldSet = oldPods.find((one) => one.object.name === object.name && one.set.name === set.name)?.set;
    if (oldSet === undefined) continue;
    const schedulingChanges = changes
      .filter(({ what, sets }) => what === 'pods' && sets.includes(set))
      .flatMap(({ path, old, value, at }) => {
        const key = schedulingFields.exec(JSON.stringify([path, old, value]))?.[0];
        // Another toleration only allows more Nodes.
        const isWidened = path.at(-1) === 'tolerations' && keepsItems(old, value);
        return key === undefined || isWidened ? [] : [{ key, at, isRemoved: value === null }];
      });
    const schedulingChange = schedulingChanges.find(({ isRemoved }) => !isRemoved) ?? schedulingChanges[0];
    if (schedulingChange === undefined) continue;
    const subject = roleName(set.role);
    const { key, isRemoved } = schedulingChange;
    const hasVolume = ['pd', 'tikv', 'tiflash', 'pump'].includes(set.role);
    if (!hasVolume || isRemoved || !/^(?:nodeSelector|affinity|topologySpread)/.test(key)) {
      runbook.risks.push(message(risks.scheduling, { subject, key }));
      continue;
    }
    const zones = allowedZones(set, object.kind)?.values.map(({ name }) => name);
    const { zones: oldZones, spread } = oldSet.scheduling;
    // A Pod is stranded if its zone is no longer allowed. If the old manifest names no zones, the Pods' zones are
    // unknown. A Pod is then certain to be stranded only if Pods that were spread over zones are now restricted to
    // one zone.
    const strandsPods =
      oldZones === undefined
        ? zones?.length === 1 && spread.some(isZoneSpread) && oldSet.instances.length > 1
        : oldZones.values.some(({ name }) => zones?.includes(name) === false);
    if (strandsPods)
      runbook.refuse(refusals.zones, subject, { zones: zones?.join(', ') ?? '' }, schedulingChange.at);
    else runbook.risks.push(message(risks.bound, { subject, key }));
  }
};

export const operatorChecks: readonly Phase[] = [
  checkUpdates,
  checkClusterSwitches,
  checkGroups,
  checkPodScheduling,
];
