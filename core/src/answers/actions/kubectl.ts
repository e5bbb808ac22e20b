/** What kubectl does to the objects of TiDB Operator. */

import { message, type Template, tr } from '../../base/messages/message';
import type { Json } from '../../base/text/json/value';
import { asObject, type JsonObject, valueAt } from '../../base/text/json/value';
import { components } from '../../input/schemas/operator/tidb-cluster';
import { type Access, type Action, type Applied, type ClusterState, withEntry } from './action';
import { noWayBack, started, withKeysKept } from './encryption/starts';
import { inversePatch, mergePatch, type ObjectName, objectKey, withValue } from './kubectl-objects';
import { byNamespace, podName } from './pods';
import { type Secrets, SecretVariables } from './secret-variables';
import { shellWord, wordOr } from './shell';

const messages = {
  missing: tr('Kubernetes has no {object}.'),
  exists: tr('Kubernetes has {object} already.'),
  hasPods: tr('{object} still has Pods, which must be scaled in first.'),
  claims: tr('The volume claims of {name} are deleted, with the data on them.'),
};

/** The Pods of one description: a component of a TidbCluster, or a group of TiDB Operator v2. */
export interface Workload {
  readonly object: ObjectName;
  /** Below `spec`: `[tikv]` in a TidbCluster, nothing in a group. */
  readonly path: readonly string[];
}

/** A new value of this annotation makes the operator restart Pods gracefully. */
export const restartAnnotation = 'tidb.pingcap.com/restartedAt';

/** A command in the cluster's namespace: `kubectl(access, 'get', 'pod -o wide')`. */
export function kubectl({ namespace }: Pick<Access, 'namespace'>, verb: string, rest: string): string {
  return `kubectl ${verb} -n ${wordOr('NAMESPACE', namespace)} ${rest}`;
}

/** A command that names Pods by their ids, once for each of their namespaces. */
export function podCommands(access: Access, verb: string, ids: readonly string[], flags = ''): string[] {
  return byNamespace(
    access,
    ids.map((id) => ({ id })),
    (own, pods) =>
      kubectl(own, verb, `${pods.map(({ id }) => shellWord(podName(id))).join(' ')} ${flags}`.trim()),
  );
}

/** Lists the Pods of all namespaces of the cluster. */
export function showPods(access: Access): string {
  const others = [...new Set(access.podNamespaces?.values())].map((namespace) => ({ namespace }));
  return [access, ...others].map((own) => kubectl(own, 'get', 'pod -o wide')).join('\n');
}

function about(access: Access, verb: string, object: ObjectName, rest = ''): string {
  const { kind, name } = object;
  const variable = kind.endsWith('group') ? `${kind.slice(0, -5).toUpperCase()}_GROUP` : 'CLUSTER';
  return kubectl({ ...access, ...object }, verb, `${kind} ${wordOr(variable, name)}${rest}`);
}

function ownerOf({ kind, name, namespace, isNamesake }: ObjectName): string {
  if (isNamesake) return `${namespace}_${ownerOf({ kind, name })}`;
  return kind === 'tidbcluster' ? name : `${kind}_${name}`;
}

function refusal(template: Template, object: ObjectName): Applied {
  return { refusal: message(template, { object: objectKey(object) }) };
}

function withObject(state: ClusterState, object: ObjectName, value: JsonObject | undefined): Applied {
  return { state: { ...state, objects: withEntry(state.objects, objectKey(object), value) } };
}

/** The paths below `spec` that ask for Pods with data or connections. */
function pathsWithPods({ kind }: ObjectName, value: Json | undefined): string[][] {
  const paths =
    kind === 'tidbcluster' ? components.map(({ key }) => [key]) : kind.endsWith('group') ? [[]] : [];
  return paths.filter((path) => Number(valueAt(value, ['spec', ...path, 'replicas'])) > 0);
}

/**
 * Applies a merge patch. `restarted`: Pods that read it only at their start. A rollback restarts them again, and
 * passes `newer` as for `SecretVariables`.
 */
export function patchObject(
  object: ObjectName,
  patch: Json,
  restarted: readonly Workload[] = [],
  newer?: Secrets,
): Action {
  const variables = new SecretVariables(newer);
  const json = variables.json(ownerOf(object), patch);
  const action: Action = {
    commands: (access) => [
      variables.asArgument(about(access, 'patch', object, ' --type merge -p'), json),
      ...restarted.flatMap((pods) => restartPods(pods).commands(access)),
    ],
    apply: (state) => {
      const old = state.objects.get(objectKey(object));
      if (old === undefined) return refusal(messages.missing, object);
      const patched = asObject(mergePatch(old, patch));
      // The operator stops looking after a component that is taken out, and its Pods run on.
      const orphans = pathsWithPods(object, old).some((path) => !valueAt(patched, ['spec', ...path]));
      if (orphans) return refusal(messages.hasPods, object);
      const objects = withEntry(state.objects, objectKey(object), patched);
      return started(state, { ...state, objects }, () => true);
    },
    undo: (before) => {
      const applied = action.apply(before);
      const objects = withKeysKept(before, 'state' in applied ? applied.state : before)?.objects;
      if (objects === undefined) return { destroys: message(noWayBack) };
      // Key by key: other tools have labels and annotations there too.
      const old = mergePatch(
        { metadata: { labels: {}, annotations: {} } },
        objects.get(objectKey(object)) ?? {},
      );
      return [patchObject(object, inversePatch(old, patch), restarted, variables.secrets)];
    },
  };
  return action;
}

/** Sets the number of Pods. */
export function scalePods({ object, path }: Workload, replicas: number): Action {
  return patchObject(object, withValue({}, ['spec', ...path, 'replicas'], replicas));
}

/** The Pods of a role, where no manifest is at hand. The name of a group of TiDB Operator v2 is left to a variable. */
export function workloadOf({ cluster, operator }: Access, role: string): Workload {
  return operator === 'v2'
    ? { object: { kind: `${role}group`, name: '' }, path: [] }
    : { object: { kind: 'tidbcluster', name: cluster }, path: [role] };
}

/** The same as a command, with the number in `${REPLICAS}`. */
export function scaleCommand(access: Access, { object, path }: Workload): string {
  const patch = flowPatch([...path, 'replicas'], `\${REPLICAS}`);
  return about(access, 'patch', object, ` --type merge -p ${patch}`);
}

/** A patch in YAML, whose value the shell fills in. */
function flowPatch(path: readonly string[], value: string): string {
  return `"spec: ${path.reduceRight((inner, key) => `{${key}: ${inner}}`, value)}"`;
}

/** Creates an object from its whole manifest. A rollback passes `newer`, as for `SecretVariables`. */
export function createObject(object: ObjectName, manifest: JsonObject, newer?: Secrets): Action {
  const variables = new SecretVariables(newer);
  const json = variables.json(ownerOf(object), manifest);
  return {
    commands: (access) => [variables.asInput(kubectl({ ...access, ...object }, 'apply', '-f -'), [json])],
    apply: (state) =>
      state.objects.has(objectKey(object))
        ? refusal(messages.exists, object)
        : withObject(state, object, manifest),
    undo: () => [deleteObject(object)],
  };
}

/** Refuses an object that still has Pods: stores would go before their Regions have moved. */
export function deleteObject(object: ObjectName): Action {
  return {
    commands: (access) => [about(access, 'delete', object)],
    apply: (state) => {
      const old = state.objects.get(objectKey(object));
      if (old === undefined) return refusal(messages.missing, object);
      return pathsWithPods(object, old).length > 0
        ? refusal(messages.hasPods, object)
        : withObject(state, object, undefined);
    },
    undo: ({ objects }) => {
      const old = objects.get(objectKey(object));
      return old === undefined ? [] : [createObject(object, old, new Map())];
    },
  };
}

/** An action that leaves the manifests as they are. */
function onPods({ object }: Workload, command: (access: Access) => string): Action {
  return {
    commands: (access) => [command({ ...access, ...object })],
    apply: (state) => (state.objects.has(objectKey(object)) ? { state } : refusal(messages.missing, object)),
    undo: () => [],
  };
}

/** A graceful rolling restart. TiDB Operator v2 ignores the annotations of `overlay.pod` (pkg/reloadable, convertOverlay). */
function restartPods(pods: Workload): Action {
  const above = pods.path.length > 0 ? pods.path : ['template', 'metadata'];
  const patch = flowPatch([...above, 'annotations', restartAnnotation], "'$(date +%FT%T)'");
  return onPods(pods, (access) => about(access, 'patch', pods.object, ` --type merge -p ${patch}`));
}

/** The labels of the Pods and their volume claims. Sources: TiDB Operator's pkg/apis/label (v1) and api/core/v1alpha1 (v2). */
function selector({ object: { kind, name }, path: [component] }: Workload): string {
  return shellWord(
    component === undefined
      ? `pingcap.com/group=${name},pingcap.com/component=${kind.replace(/group$/, '')}`
      : `app.kubernetes.io/instance=${name},app.kubernetes.io/component=${component}`,
  );
}

/** Ends when the last Pod is gone. A store goes only after its Regions have moved, so this waits for up to a week. */
export function waitUntilGone(pods: Workload): Action {
  return onPods(pods, (access) =>
    kubectl(access, 'wait', `pod -l ${selector(pods)} --for=delete --timeout=168h`),
  );
}

function statefulSetName({ object, path }: Workload): string {
  return [object.name, ...path].join('-');
}

/** Of a component of a TidbCluster. The operator makes it anew while the component is there. */
export function deleteStatefulSet(pods: Workload, podsAre: 'gone' | 'kept'): Action {
  const flags = podsAre === 'kept' ? ' --cascade=orphan' : '';
  return onPods(pods, (access) =>
    kubectl(access, 'delete', `statefulset ${shellWord(statefulSetName(pods))}${flags}`),
  );
}

/** The volume claims that Pods have left. */
export function deleteClaims(pods: Workload): Action {
  return {
    ...onPods(pods, (access) => kubectl(access, 'delete', `pvc -l ${selector(pods)}`)),
    undo: () => ({ destroys: message(messages.claims, { name: statefulSetName(pods) }), isData: true }),
  };
}
