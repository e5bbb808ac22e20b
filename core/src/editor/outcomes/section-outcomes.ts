/** Builds the lenses that stand above the sections of a topology at one step of a simulation. */

import { majority } from '../../base/facts/majority';
import { type Role, roleName } from '../../base/facts/roles';
import { type Format, formatIn, type Language, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Cluster, FileSection, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { idsIn } from '../../model/results/absences';
import { markOf, type OutcomeStatus, statusMarks } from '../../model/results/outcome';
import { busyShare } from '../../model/results/overload';
import type { SimulateResult } from '../../model/results/results';
import { diskFill, hasKnownDisks, isInS3 } from '../../model/results/simulation/disk-fill';
import { likelyVerdict } from '../../model/results/simulation/likely';
import { isWorse } from '../../model/results/verdict';
import { shareWithoutQuorumAtEnd } from '../../present/summaries/simulate/block-reason';
import { tiflashNodeNames } from '../../present/summaries/simulate/tiflash';
import { worstBudget } from '../lenses/budgets';
import { nodesIn } from '../lenses/size';
import { outcomesOf, type ProcessOutcome } from './outcomes';
import { type MarkedRun, untilStep } from './until-step';

/** The lenses of one section. The first has the mark, if there is trouble. */
export interface SectionOutcome {
  readonly section: FileSection;
  readonly titles: readonly string[];
}

const messages = {
  up: tr('{left} of {count} {nodes} are up'),
  oneUp: tr('{left} of {count} {nodes} is up'),
  reachable: tr('{left} of {count} {nodes} can be reached'),
  majority: tr('{state}, which is a majority'),
  noMajority: tr('{state}, which is no majority'),
  perhaps: tr('{count} more may be lost'),
  lacking: tr('{count} cannot serve all queries'),
  offline: tr('{share} of the data is offline'),
  cpu: tr('CPU {share}'),
  disks: tr('Disks {share} full'),
  memory: tr('Memory {share}'),
};

const rolesWithRows: readonly Role[] = ['pd', 'tidb', 'tikv', 'tiflash', 'tiproxy', 'ticdc'];

interface Part {
  readonly text: string;
  readonly status?: OutcomeStatus | undefined;
}

type Node = Instance & { readonly outcome: ProcessOutcome };

/** What the parts of all rows are made from. `now` is the run until the step. */
interface Moment {
  readonly run: SimulateResult;
  readonly now: MarkedRun;
  readonly tMs: number;
  readonly format: Format;
}

/** Returns the rows of the sections for each step. `cluster` includes the instances that a scenario adds. */
export function sectionOutcomes(
  run: SimulateResult,
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
): SectionOutcome[][] {
  const format = formatIn(language);
  const sections = cluster.sections
    .filter(({ role }) => rolesWithRows.includes(role))
    .map((section) => ({ section, ids: new Set(nodesIn(cluster, section).map(({ id }) => id)) }));
  const described = describeCluster(cluster, plan);
  // A simulation does not change the memory, so this is the figure of the ordinary lens.
  const memoryParts = (nodes: readonly Node[]): Part[] => {
    const { totalBytes, neededBytes, isComplete } = worstBudget(described, 'memory', nodes) ?? {};
    return totalBytes && neededBytes && isComplete
      ? [{ text: format(messages.memory, { share: printShare(neededBytes.mid / totalBytes, 'rough') }) }]
      : [];
  };
  return run.steps.map((step, index) => {
    const tMs = step === run.steps.at(-1) ? Number.POSITIVE_INFINITY : step.tMs;
    const moment = { run, now: untilStep(run, index), tMs, format };
    const outcomes = outcomesOf(run, cluster.instances, language, index);
    const outside = idsIn(moment.now.absences, 'outside', Number.POSITIVE_INFINITY);
    const members = cluster.instances.flatMap((instance, at) => {
      const outcome = outcomes[at];
      return outcome === undefined || outside.has(instance.id) ? [] : { ...instance, outcome };
    });
    return sections.flatMap(({ section, ids }) => {
      const { role } = section;
      const nodes = members.filter(({ id }) => ids.has(id));
      if (nodes.length === 0) return [];
      const running = nodes.filter(isRunning);
      const parts = [
        // PD's majority is that of all members, in whichever section they are.
        ...countParts(moment, role, role === 'pd' ? members.filter((one) => one.role === role) : nodes),
        ...troubleParts(moment, nodes),
        ...(role === 'tidb' && running.length > 0 ? cpuParts(moment, role) : []),
        ...(role === 'tikv' || role === 'tiflash' ? storeParts(moment, running) : []),
        ...(role === 'tikv' && running.length > 0 ? memoryParts(running) : []),
      ];
      const status = [
        ...parts,
        ...running.map(({ outcome }) => ({ status: troubleOf(outcome) })),
      ].reduce<OutcomeStatus>((worst, { status = 'ok' }) => (isWorse(status, worst) ? status : worst), 'ok');
      const mark = status === 'ok' ? '' : `${statusMarks[status]} `;
      return { section, titles: parts.map(({ text }, at) => (at === 0 ? mark + text : text)) };
    });
  });
}

function isRunning({ outcome }: Node): boolean {
  return outcome.state !== 'failed' && outcome.cut !== 'off';
}

/** A running node with an amber or red hint gives its section a warning. */
function troubleOf({ state, isInDoubt }: ProcessOutcome): OutcomeStatus {
  return (state === 'filling' || state === 'full') && !isInDoubt ? 'warning' : 'ok';
}

/** Counts the nodes that work. TiFlash on S3 has one count for each kind of node. */
function countParts({ run, format }: Moment, role: Role, nodes: readonly Node[]): Part[] {
  const kinds = (['write', 'compute'] as const).map((mode) => ({
    name: format(tiflashNodeNames[`tiflash-${mode}`]),
    ofKind: nodes.filter(({ tiflashMode }) => tiflashMode === mode),
  }));
  const onS3 = kinds.filter(({ ofKind }) => ofKind.length > 0);
  return (onS3.length > 0 ? onS3 : [{ name: roleName(role), ofKind: nodes }]).map(
    ({ name, ofKind }): Part => {
      const [count, left] = [ofKind.length, ofKind.filter(isRunning).length];
      const isCut = ofKind.some(({ outcome }) => outcome.cut === 'off');
      const template = isCut ? messages.reachable : left === 1 ? messages.oneUp : messages.up;
      const state = format(template, { left, count, nodes: name });
      if (left === count) return { text: state };
      if (role === 'pd') {
        if (left < majority(count)) return { text: format(messages.noMajority, { state }), status: 'failed' };
        const sure = left - ofKind.filter(({ outcome }) => outcome.isInDoubt).length;
        return { text: sure < majority(count) ? state : format(messages.majority, { state }) };
      }
      const lostStatus = role === 'tiflash' || role === 'ticdc' ? 'warning' : 'failed';
      const ofRole = role === 'tiflash' ? markOf({ outcome: likelyVerdict(run) }, role) : undefined;
      return { text: state, status: left === 0 ? lostStatus : ofRole };
    },
  );
}

/** Says what is wrong besides the nodes that are down. */
function troubleParts({ run, now, tMs, format }: Moment, nodes: readonly Node[]): Part[] {
  const inDoubt = nodes.filter(({ outcome }) => outcome.isInDoubt).length;
  const lacking = nodes.filter(({ outcome }) => outcome.cut === 'partly');
  const { outage } = run;
  const lasts =
    outage?.what === 'quorums' && outage.fromMs <= tMs && (outage.toMs === null || tMs < outage.toMs);
  // A run names only its worst outage, which may be that of PD.
  const offline = lasts
    ? outage.share
    : now.stores.some(({ noQuorum }) => noQuorum)
      ? shareWithoutQuorumAtEnd(run)
      : 0;
  const isOffline = nodes[0]?.role === 'tikv' && offline > 0;
  const part = (text: string, status: OutcomeStatus): Part[] => [{ text, status }];
  return [
    ...(isOffline ? part(format(messages.offline, { share: printShare(offline) }), 'failed') : []),
    ...(inDoubt > 0 ? part(format(messages.perhaps, { count: inDoubt }), 'unknown') : []),
    ...(lacking.length > 0
      ? part(
          format(messages.lacking, { count: lacking.length }),
          lacking.some(({ outcome }) => outcome.state === 'full') ? 'failed' : 'warning',
        )
      : []),
  ];
}

/** A run records the load only at its start and at its peak. Each holds whenever the same nodes are absent. */
function cpuParts({ run, tMs, format }: Moment, role: Role): Part[] {
  const load = run.load.find(({ scope, resource }) => scope === role && resource === 'cpu');
  if (load === undefined) return [];
  const absentAt = (ms: number) =>
    (['failed', 'outside'] as const).flatMap((kind) => [...idsIn(run.absences, kind, ms)].sort()).join();
  const use =
    absentAt(tMs) === absentAt(load.atMs) ? load.peak : absentAt(tMs) === '' ? load.before : undefined;
  if (use === undefined) return [];
  // A verdict does not judge the load while the cluster is down.
  const mark = markOf({ outcome: likelyVerdict(run) }, 'load') ?? (use > 1 ? 'warning' : undefined);
  const status = use > busyShare ? mark : undefined;
  return [{ text: format(messages.cpu, { share: changeText(load.before, use) }), status }];
}

/** Returns the fill of the fullest running disk, if that is known. */
function storeParts({ now, format }: Moment, running: readonly Node[]): Part[] {
  const ids = new Set(running.map(({ id }) => id));
  const stores = now.stores.filter((store) => ids.has(store.address) && !isInS3(store));
  if (stores.length === 0 || !hasKnownDisks(now)) return [];
  const fullest = (when: 'before' | 'after') => Math.max(...stores.map((store) => diskFill(store, when)));
  return [{ text: format(messages.disks, { share: changeText(fullest('before'), fullest('after')) }) }];
}

/** Returns `36 % → 54 %`, or one share if both read the same. */
function changeText(before: number, after: number): string {
  return [...new Set([before, after].map((share) => printShare(share, 'rough').text))].join(' → ');
}
