/** Answers "Can I take this down now?" for each machine and Pod, with the same judge as all other losses. */

import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { rendered, type Words } from '../../base/messages/rendered';
import { podsWithAssumedZone } from '../../input/formats/operator/domains';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { membersAmong } from '../../model/description/failures/levels';
import type { Node } from '../../model/description/nodes';
import { partName } from '../../model/results/names';
import type { OutcomeStatus } from '../../model/results/outcome';
import { statusMarks } from '../../model/results/outcome';
import { type Check, trouble, verdictOf } from '../../model/results/verdict';
import type { AfterLoss, Breach } from '../conditions/breaches';
import { lossChecks } from '../conditions/loss-checks';
import { wideDomains } from '../diagnosis/advice/whole-domains';
import { afterLoss, type Models } from '../judge/after-loss';
import { companionLosses } from '../judge/companions';
import { acceptedModels, judgingLosses, modelsToJudge } from '../judge/losses';
import { survivalModels } from '../judge/model';

export interface TakeDown {
  readonly status: OutcomeStatus;
  /** The short answer, such as `Yes` or `No. Without it, PD has no majority`. */
  readonly answer: Words;
  /** Full sentences that say how TiCDC and monitoring are affected, what is already down, and what is assumed. */
  readonly notes: readonly Words[];
}

const messages = {
  question: tr('Can I take this down now? {mark}{answer}.'),
  yes: tr('Yes'),
  no: tr('No. Without it, {why}'),
  unknown: tr('Cannot tell, because {why}'),
  guessed: tr('the zones are only assumed'),
  allUp: tr('No file shows another node as down.'),
  down: tr('Already down: {names}.'),
  simulated: tr('Down in the simulation: {names}.'),
};

/**
 * Returns the answers by node id, yielding every few milliseconds. Nodes count as already down if the files show them
 * as down, or if they are in the `simulated` domains. A machine that is down gets no answer.
 */
export function* judgingTakeDowns(
  cluster: Description,
  simulated: readonly FailedDomain[],
  language: Language,
): Generator<void, Map<string, TakeDown>> {
  const answers = new Map<string, TakeDown>();
  const models = sampledModels(cluster, simulated);
  if (models === undefined) return answers;
  const downInFiles = [...absentNodes(cluster).silent];
  const down = new Set([...downInFiles, ...simulated.flatMap(({ nodes }) => nodes)]);
  // Each machine becomes a failure domain, unless it is down already.
  const machines = [...groupBy(cluster.nodes, ({ machineName }) => machineName)]
    .filter(([, nodes]) => nodes.some((node) => !down.has(node)))
    .map(([path, nodes]) => machineDomain(models, path, nodes));
  const nodesByMachine = new Map(machines.map(({ path, nodes }) => [path, nodes]));
  const downNotes = countedAsDown(cluster, downInFiles, simulated);
  const survivesHeadlines = [message(messages.yes)];
  const breachHeadlines = ({ status, why }: Breach) => [
    message(status === 'failed' ? messages.no : messages.unknown, { why }),
  ];
  // Machines whose loss has the same effect are judged together, as `domains`. `after` is the state after that loss.
  for (const { domains, after } of yield* judgingLosses(models, machines)) {
    const checks = lossChecks(cluster, [{ after, survives: survivesHeadlines, breaks: breachHeadlines }]);
    const assumedZoneChecks = checkAssumedZones(cluster, simulated, down, domains[0].stores.length > 0);
    const { status, conditions, assumes } = verdictOf([...checks, ...assumedZoneChecks], survivesHeadlines);
    // The answer is the reason of the condition that decides the status. The verdict's headline is not used, because it
    // may be shortened.
    const answer = conditions.find((one) => one.status === status)?.reason ?? message(messages.yes);
    for (const { path } of domains) {
      const nodes = nodesByMachine.get(path) ?? [];
      const companionNotes = companionLosses(
        cluster.nodes,
        [...simulated, { path, nodes, possibleNodes: [] }],
        status !== 'failed',
      )
        .filter(({ role }) => nodes.some((node) => node.role === role))
        .map(({ sentence }) => sentence);
      const notes = [...companionNotes, ...downNotes, ...(assumes === undefined ? [] : [assumes])];
      const takeDown = rendered<TakeDown>({ status, answer, notes }, language);
      for (const { id } of nodes) answers.set(id, takeDown);
    }
  }
  return answers;
}

/** Returns the state without one machine, or undefined if that cannot be computed. */
export function afterMachineLoss(cluster: Description, machine: string): AfterLoss | undefined {
  const models = sampledModels(cluster, []);
  const nodes = cluster.nodes.filter(({ machineName }) => machineName === machine);
  return models && afterLoss(models, [machineDomain(models, machine, nodes)]);
}

/**
 * Returns the models that fall back on a sample of Regions where there is no exact formula. Undefined if the failures of
 * this cluster cannot be computed.
 */
function sampledModels(cluster: Description, simulated: readonly FailedDomain[]) {
  return modelsToJudge(cluster, 'sample') && acceptedModels(survivalModels(cluster, simulated))?.sample;
}

/** Returns a machine as a failure domain. `possibleMembers`, the nodes that may or may not be in a domain, is empty for it. */
function machineDomain([{ byRole }]: Models, path: string, nodes: readonly Node[]) {
  return { path, nodes, ...membersAmong(byRole, nodes), possibleMembers: membersAmong(byRole, []) };
}

/** Returns the question with its answer, and then the notes. */
export function takeDownLines({ status, answer, notes }: TakeDown, language: Language): string[] {
  // The mark for unknown is a question mark, which would look like a typo after the question.
  const mark = status === 'unknown' ? '' : `${statusMarks[status]} `;
  return [formatIn(language)(messages.question, { mark, answer }), ...notes];
}

/**
 * Returns an `unknown` condition if the answer depends on Pods whose zones are only assumed. Zones matter only if a
 * whole zone is already down, or if this machine has a store and another store is down.
 */
function checkAssumedZones(
  cluster: Description,
  simulated: readonly FailedDomain[],
  down: ReadonlySet<Node>,
  hasStore: boolean,
): Check[] {
  const needsZones =
    wideDomains(simulated).length > 0 || (hasStore && [...down].some(({ role }) => role === 'tikv'));
  if (!needsZones || podsWithAssumedZone(cluster.demand.subject.cluster).length === 0) return [];
  return [
    {
      what: 'zones',
      trouble: trouble('unknown', message(messages.unknown, { why: message(messages.guessed) })),
    },
  ];
}

/** Returns sentences that name what already counts as down. */
function countedAsDown(
  { nodes }: Description,
  downInFiles: readonly Node[],
  simulated: readonly FailedDomain[],
): Message[] {
  const simulatedNames = simulated.map(({ path }) => partName(path, { among: nodes }));
  const sentences = [
    ...(downInFiles.length > 0
      ? [message(messages.down, { names: abbreviatedList(downInFiles.map(({ name }) => name)) })]
      : []),
    ...(simulatedNames.length > 0
      ? [message(messages.simulated, { names: abbreviatedList(simulatedNames) })]
      : []),
  ];
  return sentences.length > 0 ? sentences : [message(messages.allUp)];
}
