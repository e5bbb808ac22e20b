/**
 * Builds the verdict on a design, and lists its risks. A design without risks is called
 * sound: its machines are fit for their use, and it is likely to last the horizon.
 */

import { shortagesOf } from '../../answers/size/futures';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { isCompanion } from '../../base/facts/hardware';
import type { Finding } from '../../base/findings/finding';
import { localized, type Message, message, render, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import { printLikelihood, recommendedShare } from '../../model/results/design-result';
import type { AnswerOutcome, ConditionName } from '../../model/results/outcome';
import { resourceNames } from '../../model/results/resource';
import { type Check, trouble, verdictOf } from '../../model/results/verdict';
import { componentNames, roleOf } from '../../model/sizing/components';
import { changesOverTime } from '../../model/sizing/forecast/forecast';
import { asSentence } from '../../present/screen';
import { costMessage, type FoundDesign } from './attempt';
import { largerRegionsAdvice } from './pd-limit';
import { gradeProblemsOf, unacceptedGradeProblems } from './recommend/grades';
import { likelihoodOf, type Wish } from './wish';

const messages = {
  nodes: tr('{count} {name}'),
  survives: tr('{nodes} survive the loss of any one {level}'),
  survivesShort: tr('{nodes} survive a {level}'),
  use: tr('Use {nodes}'),
  spread: tr('Use {nodes}, spread over {count} zones'),
  inRegions: tr('Use {nodes} in {count} regions'),
  inZones: tr('Use {nodes} in {count} zones'),
  carries: tr('{nodes} carry the workload'),
  add: tr('Add {nodes} to meet the requirements'),
  enough: tr('Today’s nodes meet the requirements'),
  priced: tr('{headline}, for {cost}'),
  summary: tr('{headline}. The cluster costs {cost}.'),
  unlikelyToLast: [
    tr('{nodes} are only {share} likely to be enough for {horizon} months'),
    tr('The design is only {share} likely to be enough for {horizon} months'),
  ],
  unlikelyToCarry: [
    tr('{nodes} are only {share} likely to be large enough'),
    tr('The design is only {share} likely to be large enough'),
  ],
  unfit: tr('The design has machines that are not for production'),
  forTests: tr('{nodes} are enough for tests, but not for production'),
  testMachines: tr('This cluster is for tests, and not for production'),
  short: tr(
    'The design is only {share} likely to be enough for {horizon} months. The main risk is {name} {resource}.',
  ),
  undecidedStart: tr('{reason}, because there are too many placements to try.'),
  noQps: tr(
    'The QPS is unknown, so only the data decides the counts. Give it with <cli>--qps or </cli>workload.qps.',
  ),
  earlierWarnings: tr(
    'The topology had warnings before, and still has them.<cli> `regionwise check` lists them.</cli>',
  ),
};

/** Returns true for a finding about PD's limit on Regions. Adding nodes does not raise that limit. */
export function isAboutRegionLimit({ code }: Finding): boolean {
  return code === 'resources/region-heartbeats';
}

/** Returns true for a finding about a key of the plan that has no effect. */
export function isUnusedKey({ code }: Finding): boolean {
  return code === 'plan/idle-key';
}

/** Returns why a design is not sound: unsuitable machines, or a low chance of lasting. Empty if the design is sound. */
export function risksOf(wish: Wish, found: FoundDesign): Message[] {
  return [...unacceptedGradeProblems(wish, found).map(({ reason }) => reason), ...shortRiskOf(wish, found)];
}

/** Returns the sentence on a low chance of lasting, or none. */
export function shortRiskOf(wish: Wish, found: FoundDesign): Message[] {
  const { horizon } = wish.options;
  const likelihood = likelihoodOf(wish, found.described);
  const shortages =
    likelihood < recommendedShare ? shortagesOf(found.described, horizon, wish.costs).slice(0, 1) : [];
  return shortages.map(({ component, resource }) =>
    message(messages.short, {
      share: printLikelihood(likelihood),
      horizon,
      name: componentNames[component],
      resource: message(resourceNames[resource]),
    }),
  );
}

/** Returns further reasons why the verdict is not `ok`, beyond those of `risksOf`, each with its condition. */
export function doubtsOf({
  size: { outcome },
  described,
  findings,
  undecidedStart,
}: FoundDesign): { readonly what: ConditionName; readonly texts: readonly Message[] }[] {
  const doubt = (what: ConditionName | undefined, ...texts: Message[]) =>
    what && texts.length > 0 ? [{ what, texts }] : [];
  // The condition has the cause, which the headline of `size` leaves to its reason.
  const cause = outcome.conditions.find(({ what }) => what === outcome.decidedBy)?.reason ?? outcome.headline;
  return [
    ...(undecidedStart ? doubt('pods', message(messages.undecidedStart, { reason: undecidedStart })) : []),
    ...doubt(
      outcome.decidedBy,
      localized((language) => asSentence(cause, language)),
    ),
    ...doubt(
      'pd-regions',
      ...findings
        .filter(isAboutRegionLimit)
        .flatMap((finding) => [finding.message, ...largerRegionsAdvice(described.demand)]),
    ),
    ...(described.demand.subject.workload.knowsQueries ? [] : doubt('workload', message(messages.noQps))),
    ...(findings.some(({ severity }) => severity === 'warning')
      ? doubt('files', message(messages.earlierWarnings))
      : []),
  ];
}

/** Returns one sentence on the design, and one on its price. A relative cost means nothing alone, and is left out. */
export function sentenceOf(wish: Wish, { design }: FoundDesign): Message {
  const [headline] = headlinesOf(design, wish);
  return design.costUnit === 'USD'
    ? message(messages.summary, { headline, cost: costMessage(design.costPerMonth, 'USD') })
    : localized((language) => asSentence(render(headline, language), language));
}

/**
 * Returns the verdict from the conditions of the `size` command and those of the design. The headline describes the
 * design. If the design is not sound, the headline names the risk instead. `simulationProblem` says why the design did
 * not survive its simulated failure. The headline of the recommended design says to use it.
 */
export function designOutcome(
  wish: Wish,
  found: FoundDesign,
  simulationProblem?: Message,
  isRecommended = false,
): AnswerOutcome {
  const { size, described, findings, design, undecidedStart } = found;
  const { language, from: todaysFiles, horizon, onlyCheapest } = wish.options;
  const plainHeadlines = isRecommended && !todaysFiles ? adviceOf(design) : headlinesOf(design, wish);
  const cost = costMessage(design.costPerMonth, design.costUnit);
  const pricedHeadlines = plainHeadlines.map((headline) => message(messages.priced, { headline, cost }));
  const headlines =
    design.costUnit === 'USD' && !todaysFiles ? [...pricedHeadlines, ...plainHeadlines] : plainHeadlines;
  const { knowsQueries } = described.demand.subject.workload;
  // Returns a warning if the condition is true. Its headlines default to those of the design.
  const warningIf = (condition: boolean, ...warningHeadlines: Message[]) =>
    condition
      ? trouble('warning', ...(warningHeadlines.length > 0 ? warningHeadlines : headlines))
      : undefined;
  const likelihood = likelihoodOf(wish, described);
  const nodes = nodesOf(design, 'count');
  // `nodes` leaves out the companions, so it would blame the others for a shortage of TiCDC.
  const [shortage] = likelihood < recommendedShare ? shortagesOf(described, horizon, wish.costs) : [];
  const unlikelyHeadlines = (
    changesOverTime(described.demand.forecast) ? messages.unlikelyToLast : messages.unlikelyToCarry
  )
    .slice(shortage && isCompanion(shortage.component) ? 1 : 0)
    .map((template) => message(template, { nodes, share: printLikelihood(likelihood), horizon }));
  // The headlines for machines that are not fit for production. The wording is milder if the user accepts such
  // machines, for example for a test cluster.
  const unfitHeadlines =
    unacceptedGradeProblems(wish, found).length > 0
      ? [message(messages.unfit)]
      : [message(messages.forTests, { nodes }), message(messages.testMachines)];
  const soundness: Check[] = [
    { what: 'lasts', trouble: warningIf(likelihood < recommendedShare, ...unlikelyHeadlines) },
    { what: 'production', trouble: warningIf(gradeProblemsOf(wish, found).length > 0, ...unfitHeadlines) },
  ];
  const checks: Check[] = [
    ...(simulationProblem
      ? [{ what: 'design' as const, trouble: trouble('failed', simulationProblem) }]
      : []),
    ...(undecidedStart ? [{ what: 'pods' as const, trouble: trouble('unknown', undecidedStart) }] : []),
    ...(onlyCheapest ? [] : soundness),
    ...size.outcome.conditions.map(({ what, status, rests: assumedFacts }) => ({
      what,
      trouble: status === 'ok' ? undefined : trouble(status, ...headlines),
      rests: [{ sources: assumedFacts }],
    })),
    { what: 'pd-regions', trouble: warningIf(findings.some(isAboutRegionLimit)) },
    {
      what: 'workload',
      trouble: warningIf(!knowsQueries),
      rests: knowsQueries ? [] : [{ sources: ['workload.qps'] }],
    },
    { what: 'files', trouble: warningIf(findings.some(({ severity }) => severity === 'warning')) },
  ];
  return rendered(verdictOf(checks, headlines), language);
}

/**
 * Lists all nodes of a design, or only the added ones. The list of all nodes leaves out the companions, because a
 * headline says that these nodes survive a failure, which is not true of monitoring.
 */
function nodesOf({ nodes }: FoundDesign['design'], which: 'count' | 'added'): Message {
  const listed = nodes.filter((one) => one[which] > 0 && (which === 'added' || !isCompanion(one.component)));
  return listOf(
    [...groupBy(listed, ({ component }) => (which === 'added' ? component : roleOf(component)))].map(
      ([component, componentNodes]) =>
        message(messages.nodes, {
          count: sum(componentNodes.map((one) => one[which])),
          name: componentNames[component],
        }),
    ),
  );
}

/** Returns headlines for the design, from the longest to the shortest. */
function headlinesOf(design: FoundDesign['design'], { options }: Wish): [Message, ...Message[]] {
  const { survives: level } = design;
  const nodes = nodesOf(design, options.from ? 'added' : 'count');
  if (options.from)
    return [message(design.nodes.some(({ added }) => added > 0) ? messages.add : messages.enough, { nodes })];
  if (level === 'none') return [message(messages.carries, { nodes }), nodes];
  return [
    message(messages.survives, { nodes, level }),
    message(messages.survivesShort, { nodes, level }),
    nodes,
  ];
}

/** Returns the headlines that recommend a new cluster, from the longest to the shortest. */
function adviceOf(design: FoundDesign['design']): Message[] {
  const nodes = nodesOf(design, 'count');
  const count = new Set(design.nodes.flatMap(({ byZone }) => Object.keys(byZone))).size;
  // A design that survives a region has one zone in each.
  const spread = design.survives === 'region' ? [messages.inRegions] : [messages.spread, messages.inZones];
  const templates = [...(count > 1 ? spread : []), messages.use];
  return [...templates.map((template) => message(template, { nodes, count })), nodes];
}
