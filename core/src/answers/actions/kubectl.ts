/** Provides the kubectl actions on the objects of TiDB Operator. */

import { message, type Template, tr } from '../../base/messages/message';
import type { Json } from '../../base/text/json/value';
import { asObject, type JsonObject, valueAt } from '../../base/text/json/value';
import { componentKey, groupKeys, instanceKey } from '../../input/formats/operator/pod-labels';
import { components } from '../../input/schemas/operator/tidb-cluster';
import {
  inversePatch,
  mergePatch,
  type ObjectName,
  objectKey,
  withValueAt,
} from '../../model/difference/kubectl-objects';
import { manifestsOf } from '../../model/difference/manifests';
import { type Action, type ActionResult, type ClusterAccess, type ClusterState, withEntry } from './action';
import { checkEncryptedStart, noWayBack, rollbackStateWithKeys } from './encryption/starts';
import { accessForObject, accessForPod, commandsByNamespace, podWord, scopeFlags } from './pods';
import { type Secrets, SecretVariables } from './secret-variables';
import { shellWord, wordOrVariable } from './shell';

const messages = {
  missing: tr('Kubernetes has no {object}.'),
  exists: tr('Kubernetes has {object} already.'),
  hasPods: tr('{object} still has Pods, which must be scaled in first.'),
  sharedLabel: tr(
    '{object} and {other} have the same label app.kubernetes.io/instance, so a command would delete the volume claims of both.',
  ),
  claims: tr('The volume claims of {name} are deleted, with the data on them.'),
};

/** A set of Pods with one spec: a component of a TidbCluster, or a group of TiDB Operator v2. */
export interface PodWorkload {
  readonly object: ObjectName;
  /** The path below `spec`: such as `[tikv]` in a TidbCluster, and empty in a group. */
  readonly path: readonly string[];
}

/** A new value of this annotation makes TiDB Operator restart Pods gracefully. */
export const restartAnnotation = 'tidb.pingcap.com/restartedAt';

/** Returns a kubectl command in the cluster's namespace. Example: `kubectl(access, 'get', 'pod -o wide')`. */
export function kubectl(
  access: Pick<ClusterAccess, 'context' | 'namespace'>,
  verb: string,
  rest: string,
): string {
  return `kubectl ${verb} ${scopeFlags(access)} ${rest}`;
}

/** Returns one kubectl command for each namespace of the Pods with these ids. */
export function podCommands(
  access: ClusterAccess,
  verb: string,
  ids: readonly string[],
  flags = '',
): string[] {
  return commandsByNamespace(
    access,
    ids.map((id) => ({ id })),
    (namespaceAccess, pods) =>
      kubectl(
        namespaceAccess,
        verb,
        `${[...new Set(pods.map(({ id }) => podWord(access, id)))].join(' ')} ${flags}`.trim(),
      ),
  );
}

/** Returns the commands that list the Pods in all namespaces of the cluster, and in the contexts of `podIds`. */
export function showPods(access: ClusterAccess, podIds: readonly string[] = []): string {
  const others = [...(access.podNamespaces?.keys() ?? []), ...podIds].map((id) => accessForPod(access, id));
  return [...new Set([access, ...others].map((one) => kubectl(one, 'get', 'pod -o wide')))].join('\n');
}

/** Returns a kubectl command for one object. An empty name becomes a variable such as `${TIKV_GROUP}`. */
export function objectCommand(access: ClusterAccess, verb: string, object: ObjectName, rest = ''): string {
  const { kind, name } = object;
  const variable = kind.endsWith('group')
    ? `${kind.slice(0, -'group'.length).toUpperCase()}_GROUP`
    : 'CLUSTER';
  return kubectl(accessForObject(access, object), verb, `${kind} ${wordOrVariable(variable, name)}${rest}`);
}

/**
 * Returns the prefix for the shell variables that hold the object's secrets. The prefix includes the namespace if
 * another namespace has an object with the same kind and name (`isNamesake`).
 */
function secretPrefixOf({ kind, name, namespace, isNamesake }: ObjectName): string {
  if (isNamesake) return `${namespace}_${secretPrefixOf({ kind, name })}`;
  return kind === 'tidbcluster' ? name : `${kind}_${name}`;
}

function refusal(template: Template, object: ObjectName): ActionResult {
  return { refusal: message(template, { object: objectKey(object) }) };
}

function withObject(state: ClusterState, object: ObjectName, value: JsonObject | undefined): ActionResult {
  return { state: { ...state, objects: withEntry(state.objects, objectKey(object), value) } };
}

/** Returns the paths below `spec` of the components that have at least one replica. */
function pathsWithPods({ kind }: ObjectName, value: Json | undefined): string[][] {
  const paths =
    kind === 'tidbcluster' ? components.map(({ key }) => [key]) : kind.endsWith('group') ? [[]] : [];
  return paths.filter((path) => Number(valueAt(value, ['spec', ...path, 'replicas'])) > 0);
}

/**
 * Returns an action that applies a merge patch. It then restarts the Pods in `restarted`, because they read the patched
 * values only at startup.
 * Secrets appear in the commands as shell variables. A rollback passes the secrets of the undone step as
 * `undoneSecrets`, so that old and new secrets get different variables.
 */
export function patchObject(
  object: ObjectName,
  patch: Json,
  restarted: readonly PodWorkload[] = [],
  undoneSecrets?: Secrets,
): Action {
  const variables = new SecretVariables(undoneSecrets);
  const json = variables.json(secretPrefixOf(object), patch);
  const action: Action = {
    commands: (access) => [
      variables.asArgument(objectCommand(access, 'patch', object, ' --type merge -p'), json),
      ...restarted.flatMap((pods) => restartPods(pods).commands(access)),
    ],
    apply: (state) => {
      const old = state.objects.get(objectKey(object));
      if (old === undefined) return refusal(messages.missing, object);
      const patched = asObject(mergePatch(old, patch));
      // A component must stay in the spec while it has Pods. Otherwise TiDB Operator would stop managing it, and the
      // Pods would keep running.
      const leavesOrphanPods = pathsWithPods(object, old).some(
        (path) => !valueAt(patched, ['spec', ...path]),
      );
      if (leavesOrphanPods) return refusal(messages.hasPods, object);
      const objects = withEntry(state.objects, objectKey(object), patched);
      return checkEncryptedStart(state, { ...state, objects }, () => true);
    },
    undo: (before) => {
      const applied = action.apply(before);
      // Roll back to the old objects, but keep the master keys that the encrypted data needs after the patch.
      const objects = rollbackStateWithKeys(before, 'state' in applied ? applied.state : before)?.objects;
      if (objects === undefined) return { destroys: message(noWayBack) };
      // Restore labels and annotations key by key, because other tools also write to these maps.
      const old = mergePatch(
        { metadata: { labels: {}, annotations: {} } },
        objects.get(objectKey(object)) ?? {},
      );
      return [patchObject(object, inversePatch(old, patch), restarted, variables.secrets)];
    },
  };
  return action;
}

/** Returns an action that sets the number of Pods. */
export function scalePods({ object, path }: PodWorkload, replicas: number): Action {
  return patchObject(object, withValueAt({}, ['spec', ...path, 'replicas'], replicas));
}

/**
 * Returns the set of Pods of a role without reading a manifest. The name of a group of TiDB Operator v2 is left
 * empty, so that commands show a shell variable.
 */
export function workloadOf(access: ClusterAccess, role: string): PodWorkload {
  return access.operator === 'v2'
    ? { object: { kind: `${role}group`, name: '' }, path: [] }
    : { object: clusterObjectOf(access), path: [role] };
}

/** Returns the TidbCluster, or the Cluster of TiDB Operator v2, without reading a manifest. */
export function clusterObjectOf({ cluster, operator, instanceLabel }: ClusterAccess): ObjectName {
  return {
    kind: operator === 'v2' ? 'cluster' : 'tidbcluster',
    name: cluster,
    ...(instanceLabel && { instanceLabel }),
  };
}

/** Returns a command that sets the number of Pods to `${REPLICAS}`. */
export function scaleCommand(access: ClusterAccess, { object, path }: PodWorkload): string {
  const patch = flowPatch([...path, 'replicas'], `\${REPLICAS}`);
  return objectCommand(access, 'patch', object, ` --type merge -p ${patch}`);
}

/** Returns a patch in flow-style YAML, in double quotes so that the shell expands `value`. */
function flowPatch(path: readonly string[], value: string): string {
  return `"spec: ${path.reduceRight((inner, key) => `{${key}: ${inner}}`, value)}"`;
}

/** Returns an action that creates an object from its manifest. `undoneSecrets` is as in `patchObject`. */
export function createObject(object: ObjectName, manifest: JsonObject, undoneSecrets?: Secrets): Action {
  const variables = new SecretVariables(undoneSecrets);
  const json = variables.json(secretPrefixOf(object), manifest);
  return {
    commands: (access) => [
      variables.asInput(kubectl(accessForObject(access, object), 'apply', '-f -'), [json]),
    ],
    apply: (state) =>
      state.objects.has(objectKey(object))
        ? refusal(messages.exists, object)
        : withObject(state, object, manifest),
    undo: () => [deleteObject(object)],
  };
}

/**
 * Returns an action that deletes an object. It refuses an object that still has Pods, because the stores would
 * disappear before their Regions have moved.
 */
export function deleteObject(object: ObjectName): Action {
  return {
    commands: (access) => [objectCommand(access, 'delete', object)],
    apply: (state) => {
      const old = state.objects.get(objectKey(object));
      if (old === undefined) return refusal(messages.missing, object);
      return pathsWithPods(object, old).length > 0
        ? refusal(messages.hasPods, object)
        : withObject(state, object, undefined);
    },
    undo: ({ objects }) => {
      const old = objects.get(objectKey(object));
      // The empty map marks a rollback, so that the variables of the object's secrets get the prefix `OLD_`.
      return old === undefined ? [] : [createObject(object, old, new Map())];
    },
  };
}

/** Returns an action that runs `command` for a set of Pods and leaves the manifests unchanged. */
function workloadAction({ object }: PodWorkload, command: (access: ClusterAccess) => string): Action {
  return {
    commands: (access) => [command(accessForObject(access, object))],
    apply: (state) => (state.objects.has(objectKey(object)) ? { state } : refusal(messages.missing, object)),
    undo: () => [],
  };
}

/**
 * Returns an action for a graceful rolling restart. For a group, the annotation goes into `template.metadata`,
 * because TiDB Operator v2 ignores the annotations of `overlay.pod` (pkg/reloadable, convertOverlay).
 */
function restartPods(pods: PodWorkload): Action {
  const metadataPath = pods.path.length > 0 ? pods.path : ['template', 'metadata'];
  const patch = flowPatch([...metadataPath, 'annotations', restartAnnotation], "'$(date +%FT%T)'");
  // If Flux removed the annotation, the Pods would restart a second time.
  return workloadAction(pods, (access) => lastingPatch(access, pods.object, patch));
}

/**
 * Returns a command for a merge patch that is not meant for Git. `patch` is a shell word. A Kustomization of Flux
 * removes the fields that kubectl has added, unless they have this field manager. A HelmRelease and Argo CD compare only
 * the fields that Git states. Source: docs/spec/v1/kustomizations.md of fluxcd/kustomize-controller.
 */
export function lastingPatch(access: ClusterAccess, object: ObjectName, patch: string): string {
  const { owner } = accessForObject(access, object);
  const manager = owner?.kind === 'Kustomization' ? ' --field-manager=flux-client-side-apply' : '';
  return objectCommand(access, 'patch', object, `${manager} --type merge -p ${patch}`);
}

/**
 * Returns the label selector of the Pods and their volume claims. Sources: TiDB Operator's pkg/apis/label (v1) and
 * api/core/v1alpha1 (v2).
 */
export function selector({ object, path: [component] }: PodWorkload): string {
  return component === undefined
    ? shellWord(
        `${groupKeys.group}=${object.name},${groupKeys.component}=${object.kind.replace(/group$/, '')}`,
      )
    : `${clusterSelector(object)},${componentKey}=${shellWord(component)}`;
}

/** Returns the label selector of all Pods of a TidbCluster, or of a Cluster of TiDB Operator v2. */
export function clusterSelector({ kind, name, instanceLabel = name }: ObjectName): string {
  return `${kind === 'cluster' ? groupKeys.cluster : instanceKey}=${wordOrVariable('CLUSTER', instanceLabel)}`;
}

/** Returns an action that waits for the last Pod's deletion. The timeout is a week, since Regions must move first. */
export function waitUntilGone(pods: PodWorkload): Action {
  return workloadAction(pods, (access) =>
    kubectl(access, 'wait', `pod -l ${selector(pods)} --for=delete --timeout=168h`),
  );
}

export function statefulSetName({ object, path }: PodWorkload): string {
  return [object.name, ...path].join('-');
}

/** Returns an action that deletes a component's StatefulSet. TiDB Operator recreates it while the component exists. */
export function deleteStatefulSet(pods: PodWorkload, podsAre: 'gone' | 'kept'): Action {
  const flags = podsAre === 'kept' ? ' --cascade=orphan' : '';
  return workloadAction(pods, (access) =>
    kubectl(access, 'delete', `statefulset ${shellWord(statefulSetName(pods))}${flags}`),
  );
}

/** Returns an action that deletes the volume claims that Pods have left behind. */
export function deleteClaims(pods: PodWorkload): Action {
  const action = workloadAction(pods, (access) => kubectl(access, 'delete', `pvc -l ${selector(pods)}`));
  return {
    ...action,
    apply: (state) => {
      const other = manifestsOf(state.described.source.cluster).find(
        (object) =>
          objectKey(object) !== objectKey(pods.object) &&
          object.namespace === pods.object.namespace &&
          object.sets.some(({ name }) => name === `spec.${pods.path[0]}`) &&
          clusterSelector(object) === clusterSelector(pods.object),
      );
      return other === undefined
        ? action.apply(state)
        : {
            refusal: message(messages.sharedLabel, {
              object: objectKey(pods.object),
              other: objectKey(other),
            }),
          };
    },
    undo: () => ({
      destroys: message(messages.claims, { name: statefulSetName(pods) }),
      dataOf: statefulSetName(pods),
    }),
  };
}

/** Returns an action that lists the volumes of these Pods, which outlast their claims if they are retained. */
export function showVolumes(pods: PodWorkload): Action {
  return workloadAction(pods, (access) => kubectl(access, 'get', `pv -l ${selector(pods)}`));
}
