/** Replays recorded failures and changes on the engine, and compares our claims about Pending Pods with them. */

import { groupBy } from '#core/base/collections/maps';
import { hostnameKey, type KubernetesNodeGroup, type Pod } from '#core/engines/scheduler/model';
import type { InputFile } from '#core/index';
import type { Cluster } from '#core/input/cluster/cluster';
import { zoneOfNode } from '#core/input/formats/operator/pod-outcomes';
import { volumeKindOf } from '#core/input/formats/operator/volume-kind';
import { podsInOutage, takers } from '#core/model/description/failures/pods-in-outage';
import { type NodePool, nodeList } from '../../core/test/examples/node-list';

/** `measurements/README.md` explains the keys. */
interface Step {
  readonly after: string;
  readonly pods: Readonly<Record<string, string | null>>;
  readonly gone?: readonly string[];
  readonly lost?: readonly string[];
}

export interface EventRecording {
  readonly name: string;
  readonly manifest: string;
  readonly wanted?: string;
  readonly pools: readonly NodePool[];
  readonly steps: readonly (readonly Step[])[];
}

const setOf = (id: string) => id.replace(/-\d+$/, '');
const zoneOf = (node: string) => node.replace(/.*-|\d+$/g, '');

function found<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error('A recording names something that its manifest lacks');
  return value;
}

/** Returns whether the engine allows each step, and whether each claim agrees with its run. */
export function judgedEvents(
  { name, manifest, wanted = manifest, pools, steps: runs }: EventRecording,
  read: (files: readonly InputFile[]) => Cluster,
) {
  const open = (text: string) => read([{ path: 'db.yaml', text }, nodeList(pools)]);
  const today = open(manifest);
  const later = [wanted, wanted.replace('name: db', 'name: db-interim')].map(open);
  const named = (one: { after: string; agrees: boolean }) => ({ name: `${name} (${one.after})`, ...one });
  return {
    steps: runs.flatMap((run) => [...replay(today, later, run)]).map(named),
    claims: runs.flatMap((run) => [...claims(today, run)]).map(named),
  };
}

/** A step agrees if its Pods can start in some order, and then no Node takes a Pending one. */
function* replay(today: Cluster, later: readonly Cluster[], run: readonly Step[]) {
  const running = new Map<string, { node: string; pod: Pod }>();
  const [pending, lastNodes] = [new Set<string>(), new Map<string, string>()];
  let nodes = found(today.kubernetes?.nodes);
  for (const { after, pods, gone = [], lost = [] } of run) {
    const sets = (after === 'deployed' ? [today] : later).flatMap((one) => found(one.kubernetes).podSets);
    const setFor = (id: string) => found(sets.find(({ instances }) => instances.includes(`${setOf(id)}-0`)));
    nodes = nodes
      .filter(({ closed }) => !closed || after !== 'lost Node objects deleted')
      .map((node) => (after === 'Nodes return' ? { ...node, closed: undefined } : node))
      .map((node) => (lost.includes(node.name) ? { ...node, closed: 'not-ready' } : node));
    // A failover Pod may have run for a while between two steps.
    const passing = gone.filter((id) => pending.has(id));
    for (const id of [...gone, ...Object.keys(pods)]) for (const all of [running, pending]) all.delete(id);
    const placement = () =>
      nodes.map((node) => ({
        node,
        count: 1,
        pods: [...running.values()].flatMap((one) => (one.node === node.name ? one.pod : [])),
      }));
    let agrees = true;
    for (const [set, ids] of groupBy(Object.keys(pods), setFor)) {
      const [pod, names] = [set.constraints, ids.flatMap((id) => pods[id] ?? [])];
      agrees &&= canStart(placement(), pod, names, passing.filter((id) => setFor(id) === set).length);
      for (const id of ids) {
        const node = pods[id];
        if (node) running.set(id, { node, pod });
        else pending.add(id);
      }
    }
    for (const [id, { node }] of running) lastNodes.set(id, node);
    for (const id of pending) {
      const [last, kind] = [lastNodes.get(id), volumeKindOf(setFor(id), today)];
      agrees &&= !takers(placement(), setFor(id).constraints).some(
        ({ node }) =>
          last === undefined ||
          kind === 'none' ||
          (kind === 'local' ? node.labels.get(hostnameKey) === last : zoneOfNode(node) === zoneOf(last)),
      );
    }
    yield { after, agrees };
  }
}

/** Returns true if Pods can start on all these Nodes, beside up to `passing` Pods on any Node. */
function canStart(
  groups: readonly KubernetesNodeGroup[],
  pod: Pod,
  nodes: readonly string[],
  passing: number,
): boolean {
  return (
    nodes.length === 0 ||
    takers(groups, pod).some((group) => {
      const next = groups.map((one) => (one === group ? { ...one, pods: [...one.pods, pod] } : one));
      const at = nodes.indexOf(group.node.name);
      return (
        (at >= 0 && canStart(next, pod, nodes.toSpliced(at, 1), passing)) ||
        (passing > 0 && canStart(next, pod, nodes, passing - 1))
      );
    })
  );
}

/** Asks what the advice asks before the failure: once with the real Nodes, and once with assumed ones. */
function* claims(cluster: Cluster, [first, ...steps]: readonly Step[]) {
  const lost = steps[0]?.lost;
  if (lost === undefined) return;
  const kubernetes = found(cluster.kubernetes);
  const nodeOfPod = new Map(Object.entries(found(first).pods).map(([id, node]) => [id, node ?? '']));
  const lostPods = new Set([...nodeOfPod].flatMap(([id, node]) => (lost.includes(node) ? id : [])));
  const lostZone = zoneOf(found(lost[0]));
  const loss =
    lost.length > 1 ? { zones: [lostZone], pods: new Set<string>() } : { zones: [], pods: lostPods };
  const sites = [...new Set(found(kubernetes.nodes).map((node) => zoneOfNode(node)))];
  for (const known of [{ nodeOfPod }, { nodes: undefined, sites }])
    for (const set of kubernetes.podSets) {
      const ours = found(podsInOutage({ ...kubernetes, ...known }, loss)(set));
      const volume = volumeKindOf(set, cluster);
      for (const { after, pods } of steps) {
        const ids = Object.keys(pods).filter((id) => set.instances.includes(`${setOf(id)}-0`));
        if (ids.length === 0) continue;
        const started = ids.filter((id) => pods[id]);
        const isBlocked = started.length < ids.length;
        const claim = (agrees: boolean) => ({ after: `${after}, ${set.role}`, agrees });
        if (/^(?:zone lost|scale-out)/.test(after)) yield claim(ours.room(ids.length) === started.length);
        if (/of zone b deleted/.test(after)) yield claim(ours.blocksRestart(volume) === isBlocked);
        if (/objects deleted/.test(after) && started.length > 0) yield claim(ours.gainsByDeletion(1));
        if (!/Nodes return|claim and Pod/.test(after)) continue;
        if (after === 'Nodes return' && set.role === 'tikv')
          yield claim(ours.blocksReturn(ours.lost, volume) === isBlocked);
        if (started.some((id) => lostPods.has(id) && zoneOf(pods[id] ?? '') !== lostZone))
          yield claim(ours.mayReturnElsewhere(ours.lost));
      }
    }
}
