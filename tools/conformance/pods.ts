/** Compares the engine and the answers with the placements of a real kube-scheduler. `measurements/README.md` has the method. */

import { groupBy } from '#core/base/collections/maps';
import { openInput } from '#core/commands/library/open';
import { nodeFilter } from '#core/engines/scheduler/filters';
import type { KubernetesNodeGroup } from '#core/engines/scheduler/model';
import { check, type InputFile, survive } from '#core/index';
import type { Cluster } from '#core/input/cluster/cluster';
import { podOutcomeOf, schedulingProblemOf } from '#core/input/formats/operator/pod-outcomes';
import { open } from '#core/workspace/open';
import { type NodePool, nodeList } from '../../core/test/examples/node-list';
import { type EventRecording, judgedEvents } from './pod-events';
import type { Aim, Suite } from './suite';

/** The Node of each Pod, or null if it is Pending. */
type Run = Readonly<Record<string, string | null>>;

interface Recording {
  readonly name: string;
  readonly files: readonly InputFile[];
  readonly pools: readonly NodePool[];
  readonly runs: readonly Run[];
}

const domainOf = { zone: (node: string) => node.replace(/.*-|\d+$/g, ''), machine: (node: string) => node };

export const pods: Suite = {
  kind: 'aims',
  endings: ['.jsonl'],
  run(files) {
    const recordings = files
      .flatMap(({ text }) => text.trim().split('\n'))
      .map((line): Recording | EventRecording => JSON.parse(line));
    const all = recordings.flatMap((one) => ('runs' in one ? judged(one) : []));
    const events = recordings.flatMap((one) => ('steps' in one ? judgedEvents(one, clusterOf) : []));
    const losses = all.flatMap((one) => one.losses);
    const [pending, started] = [all.filter((one) => one.hasPending), all.filter((one) => !one.hasPending)];
    const unharmed = losses.filter(({ isHarmed }) => !isHarmed);
    const note = ({ name, got }: Aim) => ({ note: `${name}: ${got}` });
    return [
      none(
        'runs that the engine does not allow',
        all.flatMap(({ runs }) => runs),
        (run) => !run.isAllowed,
      ),
      none(
        'losses called safe that a run contradicts',
        losses.filter(({ answer }) => answer === 'safe'),
        (loss) => loss.isHarmed,
      ),
      none('inputs with a Pending Pod, and no warning or a tick', pending, (one) => !one.warns || one.isOk),
      none(
        'steps of failures and changes that the engine does not allow',
        events.flatMap(({ steps }) => steps),
        ({ agrees }) => !agrees,
      ),
      none(
        'claims about Pods in a failure that a run contradicts',
        events.flatMap(({ claims }) => claims),
        ({ agrees }) => !agrees,
      ),
      note(none('warnings although every Pod started', started, (one) => one.warns)),
      note(none('losses called unsafe although no run was', unharmed, ({ answer }) => answer === 'unsafe')),
      note(
        none(
          'losses called unknown although no run was unsafe',
          unharmed,
          ({ answer }) => answer === 'unknown',
        ),
      ),
    ];
  },
};

function none<Item extends { name: string }>(
  name: string,
  all: readonly Item[],
  isWrong: (one: Item) => boolean,
): Aim {
  const wrong = all.filter(isWrong).map((one) => one.name);
  return {
    name,
    wanted: 'none',
    got: `${wrong.length} of ${all.length} ${wrong.join(', ')}`,
    ok: all.length > 0 && wrong.length === 0,
  };
}

function clusterOf(files: readonly InputFile[]): Cluster {
  const input = openInput(files, 'failures', { language: 'en' });
  const opened = input.ok ? open(input.result.files, {}).proposal : input;
  if (!opened.ok) throw new Error('A manifest is refused');
  return opened.result.cluster;
}

function judged({ name, files: written, pools, runs }: Recording) {
  const files = [...written, nodeList(pools)];
  const [read, checked] = [clusterOf(files), check(files)];
  if (!checked.ok) throw new Error(`${name} is refused`);
  const losses = (['zone', 'machine'] as const).map((level) => {
    const answer = survive(files, { require: level });
    return {
      name: `${name} (${level})`,
      answer: answer.ok ? answer.result.safety?.answer : 'unknown',
      isOk: answer.ok && answer.result.outcome.status === 'ok',
      isHarmed: runs.some((run) => isHarmed(read, run, level)),
    };
  });
  const findings = checked.result.files.flatMap((file) => file.findings);
  return {
    name,
    losses,
    runs: runs.map((run) => ({ name, isAllowed: isAllowed(read, run) })),
    hasPending: runs.some((run) => Object.values(run).includes(null)),
    isOk: losses.some(({ isOk }) => isOk),
    warns: findings.some(
      ({ severity, message }) =>
        /warning|error/.test(severity) &&
        /would stay Pending|may stay Pending|others stay Pending/.test(message),
    ),
  };
}

/** Returns true if the cluster does not start, or one domain has a majority of PD, every TiDB, or a majority of some Region. */
function isHarmed({ instances, replication }: Cluster, run: Run, level: keyof typeof domainOf): boolean {
  const countsOf = (role: string) => {
    const nodes = instances.flatMap((pod) => (pod.role === role ? (run[pod.id] ?? []) : []));
    const counts = [...groupBy(nodes, domainOf[level]).values()].map(({ length }) => length);
    return { all: nodes.length, most: Math.max(0, ...counts), domains: counts.length };
  };
  const [pd, tidb, tikv] = [countsOf('pd'), countsOf('tidb'), countsOf('tikv')];
  // The recorded stores got only the standard labels of their Nodes.
  const seen = level === 'zone' ? /^(?:topology.*)?zone$/ : /^(?:topology.*)?zone$|^host$|\/hostname$/;
  const isKeptApart = tikv.most === 1 || replication.locationLabels.value.some((key) => seen.test(key));
  return 2 * pd.most >= pd.all || tidb.most === tidb.all || tikv.domains < 3 || !isKeptApart;
}

/** Returns true if the filters allow the run in some order within each component, and the outcomes include it. */
function isAllowed({ kubernetes }: Cluster, run: Run): boolean {
  if (kubernetes?.nodes === undefined) return false;
  let groups: readonly KubernetesNodeGroup[] | undefined = kubernetes.nodes.map((node) => ({
    node,
    count: 1,
    pods: [],
  }));
  for (const { set, pod } of schedulingProblemOf(kubernetes).workloads) {
    if (!set.instances.some((id) => id in run)) continue;
    const nodes = set.instances.flatMap((id) => run[id] ?? []);
    const place = (
      before: readonly KubernetesNodeGroup[],
      left: readonly string[],
    ): readonly KubernetesNodeGroup[] | undefined => {
      if (left.length === 0) return before;
      const refusalOf = nodeFilter(pod, before);
      for (const group of before.filter((one) => left.includes(one.node.name) && !refusalOf(one))) {
        const after = before.map((one) => (one === group ? { ...one, pods: [...one.pods, pod] } : one));
        const end = place(after, left.toSpliced(left.indexOf(group.node.name), 1));
        if (end) return end;
      }
      return undefined;
    };
    groups = place(groups, nodes);
    const [outcome, pending] = [podOutcomeOf(kubernetes, set), set.instances.length - nodes.length];
    if (!groups || !outcome || (pending > 0 && !groups.every(nodeFilter(pod, groups)))) return false;
    const counts = [...outcome.zones].map(([zone, range]) => ({
      ...range,
      count: nodes.filter((node) => domainOf.zone(node) === zone).length,
    }));
    if (
      [...counts, { ...outcome.pending, count: pending }].some(
        ({ least, count, most }) => count < least || count > most,
      )
    )
      return false;
  }
  return true;
}
