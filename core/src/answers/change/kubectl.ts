/** Each step patches only its own fields: `kubectl apply` of the whole file would start all steps at once. */

import type { Json } from '../../base/facts/operator/schema';
import { asScalar } from '../../base/text/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { findPath } from '../../input/formats/keys';
import { asObject } from '../../input/formats/operator/json';
import { shellWord, withInput, wordOr } from '../actions/shell';
import type { Subject } from '../diagnosis/advice/subject';
import { type Deployer, shownValue } from './deployer';
import type { Difference } from './difference/difference';
import { type Manifest, type ManifestChange, manifestsOf } from './difference/manifests';

type Patch = Pick<ManifestChange, 'manifest' | 'path' | 'value'>;

export interface Pods {
  readonly manifest: Manifest;
  readonly set: PodSet;
  /** Of the set below `spec`: `[tikv]` in a TidbCluster, nothing in a group. */
  readonly path: readonly string[];
}

/** The sets that these instances of a cluster belong to. */
export function podsOf(cluster: Cluster, instances: readonly Instance[]): Pods[] {
  const ids = new Set(instances.map(({ id }) => id));
  return manifestsOf(cluster).flatMap((manifest) =>
    manifest.sets
      .filter((set) => set.instances.some((id) => ids.has(id)))
      .map((set) => ({
        manifest,
        set,
        path: manifest.kind === 'tidbcluster' ? set.name.split('.').slice(1) : [],
      })),
  );
}

export function kubectl({ namespace }: Subject, verb: string, rest: string): string {
  return `kubectl ${verb} -n ${wordOr('NAMESPACE', namespace)} ${rest}`;
}

/** The StatefulSet of a component of a TidbCluster. */
export function statefulSet({ manifest, path }: Pods): string {
  return `statefulset ${shellWord([manifest.name, ...path].join('-'))}`;
}

export function kubectlDeployer(
  subject: Subject,
  { before, after, manifests, switchesTiflash }: Difference,
): Deployer {
  const patch = (patches: readonly Patch[]) => patchCommands(subject, patches);
  const replicas = ({ manifest, path }: Pods, value: number): Patch => ({
    manifest,
    path: [...path, 'replicas'],
    value,
  });
  const changesOf = ({ set }: Pods) => manifests.filter(({ sets }) => sets.length === 1 && sets[0] === set);
  return {
    show: kubectl(subject, 'get', 'pod -o wide'),
    scaleOut: (instances) =>
      podsOf(after, instances).flatMap((pods) => {
        // A set without Pods so far gets all its new values at once.
        const changes = pods.set.instances.every((id) => instances.some((one) => one.id === id))
          ? changesOf(pods)
          : [];
        return patch([...changes, replicas(pods, pods.set.instances.length)]);
      }),
    scaleIn: (instances) =>
      patch(
        podsOf(before, instances).map((pods) =>
          replicas(pods, pods.set.instances.filter((id) => instances.every((one) => one.id !== id)).length),
        ),
      ),
    cleanUp: (instances) =>
      podsOf(before, instances).flatMap((pods) => {
        const gone = changesOf(pods).filter(({ what }) => what === 'set');
        const isEmptied =
          pods.path.length > 0 && (gone.length > 0 || (switchesTiflash && pods.set.role === 'tiflash'));
        const selector = shellWord(
          `app.kubernetes.io/instance=${pods.manifest.name},app.kubernetes.io/component=tiflash`,
        );
        // A later TiFlash would find its old store id on the volumes, and refuse to start.
        const claims = pods.set.role === 'tiflash' ? [`pvc -l ${selector}`] : [];
        return [
          ...patch(gone),
          ...(isEmptied ? [statefulSet(pods), ...claims] : []).map((what) =>
            kubectl(subject, 'delete', what),
          ),
        ];
      }),
    edit: ({ manifests: changes = [] }, restarted) => {
      const rolls = (pods: Pods) =>
        changes.some(
          ({ what, sets }) => sets.includes(pods.set) && (what !== 'config' || restartsOnConfig(pods)),
        );
      return [
        ...patch(changes),
        ...podsOf(after, restarted)
          .filter((pods) => !rolls(pods))
          .map((pods) => restartCommand(subject, pods)),
      ];
    },
    restartsOnEdit: (instance) => podsOf(after, [instance]).some(restartsOnConfig),
    upgrade: () => patch(manifests.filter(({ what }) => what === 'version')),
  };
}

/** A TidbCluster updates in place unless it is told otherwise; a group restarts unless it is. */
function restartsOnConfig({ manifest, set }: Pods): boolean {
  const text = (path: string) =>
    asScalar((findPath(set.pods, path) ?? findPath(set.spec, path))?.value)?.text;
  return manifest.kind === 'tidbcluster'
    ? text('configUpdateStrategy') === 'RollingUpdate'
    : text('updateStrategy.config') !== 'HotReload';
}

/** A new annotation of the Pods makes the operator restart them gracefully. */
function restartCommand(subject: Subject, { manifest, path }: Pods): string {
  const above = path.length > 0 ? path : ['template', 'spec', 'overlay', 'pod', 'metadata'];
  const patch = ['spec', ...above, 'annotations'].reduceRight(
    (inner, key) => `{${key}: ${inner}}`,
    "{tidb.pingcap.com/restartedAt: '$(date +%FT%T)'}",
  );
  return kubectl(
    subject,
    'patch',
    `${manifest.kind} ${shellWord(manifest.name)} --type merge -p "${patch.slice(1, -1)}"`,
  );
}

/** One command for each object. */
function patchCommands(subject: Subject, patches: readonly Patch[]): string[] {
  const objectOf = ({ manifest }: Patch) => `${manifest.kind} ${shellWord(manifest.name)}`;
  const json = (value: Json) =>
    JSON.stringify(value, (key, inner) => (typeof inner === 'string' ? shownValue(key, inner) : inner));
  return [...new Set(patches.map(objectOf))].map((object) => {
    const own = patches.filter((one) => objectOf(one) === object);
    const whole = own.find(({ path }) => path.length === 0)?.value;
    if (whole === null) return kubectl(subject, 'delete', object);
    if (whole !== undefined) return withInput(kubectl(subject, 'apply', '-f -'), [json(whole)]);
    const spec = own.reduce<Json>((all, { path, value }) => withValue(all, path, value), {});
    return kubectl(subject, 'patch', `${object} --type merge -p ${shellWord(json({ spec }))}`);
  });
}

function withValue(into: Json | undefined, [key, ...below]: readonly string[], value: Json): Json {
  const object = asObject(into) ?? {};
  return key === undefined ? value : { ...object, [key]: withValue(object[key], below, value) };
}
