/** Finds the parts of a change that TiDB Operator or Kubernetes would refuse, or would accept without effect. */

import { roleName } from '../../base/facts/roles';
import { atLeast } from '../../base/facts/versions';
import type { Finding } from '../../base/findings/finding';
import { message, type Template, tr } from '../../base/messages/message';
import { asObject } from '../../base/text/json/value';
import { absolute } from '../../base/text/tree/place';
import { asMap, asSequence, mapAt, textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import { droppedEdits } from '../../input/formats/operator/config/dropped';
import { effectiveJson } from '../../input/formats/operator/json';
import { judgeUpdate } from '../../input/formats/operator/judge';
import { untypedMounts } from '../../input/formats/operator/needs-release';
import { celRules } from '../../input/schemas/operator/cel-rules';
import type { Difference } from '../../model/difference/difference';
import { counterpart, type Manifest, manifestsOf } from '../../model/difference/manifests';
import { changesInPlace, podMovesOf } from '../../model/difference/pod-moves';
import { checkPodScheduling } from './moving-pods/risks';
import type { Phase, RefusalKind } from './runbook';

/** Uses a finding's message, unchanged, as the reason of a refusal. */
const problemAsReason = tr('{problem}');

const refusals = {
  volumes: {
    reason: problemAsReason,
    instead: tr(
      'Keep the volumes of {subject} and their order. You can only grow them, or append new ones at the end. Smaller volumes need a new group of Pods.',
    ),
  },
  manifest: {
    reason: problemAsReason,
    instead: tr(
      'Keep the old value in {subject}. Only a new group of Pods or a new cluster can have the new value.',
    ),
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
      'Compare the files without the annotation to see whether the remaining Pods have room. Then change the annotation and the replicas field in one patch.',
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
  webhook: {
    ...tr(
      'If TiDB Operator’s webhook is on, it refuses a new [{section}] in the manifest. Then leave that out: what pd-ctl sets is in force.',
    ),
    short: tr('TiDB Operator’s webhook may refuse the new [{section}]'),
  },
  storageClass: {
    ...tr('A new storageClassName applies to new volumes. The data is not moved to other storage.'),
    short: tr('The new storageClassName moves no data'),
  },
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

/** Returns true if a finding is about the old Nodes or volumes of Pods that the change replaces. */
function isAvoidedByReplacement({ code, at }: Finding, { root }: Manifest, difference: Difference): boolean {
  return podMovesOf(difference).some(({ object, set, isReplaced }) => {
    if (!isReplaced || object.root !== root) return false;
    const [{ from }, pods] = [absolute(at), absolute(set.pods)];
    const isOfPods =
      code === 'k8s/local-asks-more' || (code === 'k8s/storage-class-changed' && set.role !== 'pd');
    return code === 'k8s/policy-moves-nothing' || (isOfPods && pods.from <= from && from < pods.to);
  });
}

/** Checks each changed manifest as an update of the old one. Also refuses a scale-in while volumes are being resized. */
const checkUpdates: Phase = (runbook) => {
  const { before, after, removed } = runbook.difference;
  const isDowngrade = !atLeast(after.version.value, before.version.value);
  for (const manifest of manifestsOf(after)) {
    const old = counterpart(manifest, manifestsOf(before));
    const findings = (old === undefined ? [] : judgeUpdate(manifest.root, old.root)).filter(
      (finding) => !isAvoidedByReplacement(finding, manifest, runbook.difference),
    );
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

/** Names the edited settings that never reach a server. `check` has no new warning if the map had such a key before. */
const checkDroppedEdits: Phase = ({ difference: { before, after }, risks }) => {
  for (const manifest of manifestsOf(after).filter(({ kind }) => kind === 'tidbcluster'))
    for (const { name, pods } of manifest.sets) {
      const old = counterpart(manifest, manifestsOf(before))?.sets.find((set) => set.name === name);
      if (old !== undefined) risks.push(...droppedEdits(old.pods, pods, name.replace('spec.', '')));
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
  if (changesInPlace(runbook.difference).some(({ changesClass }) => changesClass))
    runbook.risks.push(message(risks.storageClass));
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

export const operatorChecks: readonly Phase[] = [
  checkUpdates,
  checkDroppedEdits,
  checkClusterSwitches,
  checkGroups,
  checkPodScheduling,
];
