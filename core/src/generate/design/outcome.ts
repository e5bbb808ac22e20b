/** Builds the verdict on the recommended design, and lists the risks of a design. */

import { holdsOf, shortagesOf } from '../../answers/size/futures';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { isCompanion } from '../../base/facts/hardware';
import type { Finding } from '../../base/findings/finding';
import { localized, type Message, message, tr } from '../../base/messages/message';
import { listOf, punctuation } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import { printLikelihood, recommendedShare } from '../../model/results/design-result';
import type { AnswerOutcome } from '../../model/results/outcome';
import { resourceNames } from '../../model/results/resource';
import { trouble, verdictOf } from '../../model/results/verdict';
import { componentNames, roleOf } from '../../model/sizing/components';
import { costMessage, type Found } from './attempt';
import { largerRegions } from './pd-limit';
import { gradeProblemsOf, unacceptedGradeProblems } from './recommend/grades';
import type { Wish } from './wish';

const messages = {
  nodes: tr('{count} {name}'),
  survives: tr('{nodes} survive the loss of any one {level}'),
  survivesShort: tr('{nodes} survive a {level}'),
  carries: tr('{nodes} carry the workload'),
  add: tr('Add {nodes} to meet the plan'),
  enough: tr('Today’s nodes meet the plan'),
  priced: tr('{headline}, for {cost}'),
  summary: tr('{headline}. The cluster costs {cost}.'),
  tight: tr('The best design is only {share} likely to last {horizon} months'),
  unfit: tr('The best design has machines that are not for production'),
  forTests: tr('For tests, not for production: {headline}'),
  testMachines: tr('A cluster for tests, not for production'),
  short: tr('It is only {share} likely to last {horizon} months. The main risk is {name} {resource}.'),
  noQps: tr('The QPS is unknown, so only the data decides the counts. Give it with --qps or workload.qps.'),
  known: tr('The topology had warnings before, and still has them. `regionwise check` lists them.'),
};

/** Returns true for a finding about a limit that more nodes do not raise, such as PD's limit on Regions. */
export function isAboutLoad({ code }: Finding): boolean {
  return code === 'resources/region-heartbeats';
}

/** Returns why a design is not sound: unsuitable machines, or a low chance of lasting. Empty if the design is sound. */
export function risksOf(wish: Wish, found: Found): Message[] {
  const { horizon } = wish.options;
  const holds = holdsOf(found.cluster, horizon);
  const shortages = holds < recommendedShare ? shortagesOf(found.cluster, horizon).slice(0, 1) : [];
  return [
    ...unacceptedGradeProblems(wish, found).map(({ reason }) => reason),
    ...shortages.map(({ component, resource }) =>
      message(messages.short, {
        share: printLikelihood(holds),
        horizon,
        name: componentNames[component],
        resource: message(resourceNames[resource]),
      }),
    ),
  ];
}

/** Returns the reasons, other than the risks, why the answer is not `ok`. */
export function doubtsOf({ size: { outcome }, cluster, findings }: Found): Message[] {
  return [
    ...(outcome.status === 'ok'
      ? []
      : [localized((language) => outcome.headline + punctuation(language).stop)]),
    ...findings.filter(isAboutLoad).flatMap((finding) => [finding.message, ...largerRegions(cluster.demand)]),
    ...(cluster.demand.subject.workload.knowsQueries ? [] : [message(messages.noQps)]),
    ...(findings.some(({ severity }) => severity === 'warning') ? [message(messages.known)] : []),
  ];
}

/** Returns one sentence on the design and its cost. */
export function sentenceOf(wish: Wish, { design }: Found): Message {
  const cost = costMessage(design.costPerMonth, design.costUnit);
  return message(messages.summary, { headline: headlinesOf(design, wish)[0], cost });
}

/**
 * Returns the verdict from the conditions of `size` and those of the design. The headline describes the design,
 * unless it is not sound.
 */
export function designOutcome(wish: Wish, found: Found): AnswerOutcome {
  const { size, cluster, findings, design } = found;
  const { language, from, horizon, onlyCheapest } = wish.options;
  const wordings = headlinesOf(design, wish);
  const cost = costMessage(design.costPerMonth, design.costUnit);
  const priced = wordings.map((one) => message(messages.priced, { headline: one, cost }));
  const headlines = design.costUnit === 'USD' && !from ? [...priced, ...wordings] : wordings;
  const { knowsQueries } = cluster.demand.subject.workload;
  const warning = (isTrue: boolean, ...own: Message[]) =>
    isTrue ? trouble('warning', ...(own.length > 0 ? own : headlines)) : undefined;
  const holds = holdsOf(cluster, horizon);
  const tight = message(messages.tight, { share: printLikelihood(holds), horizon });
  const unfit =
    unacceptedGradeProblems(wish, found).length > 0
      ? [message(messages.unfit)]
      : [
          ...headlines.map((headline) => message(messages.forTests, { headline })),
          message(messages.testMachines),
        ];
  const soundness = [
    { what: 'production', trouble: warning(gradeProblemsOf(wish, found).length > 0, ...unfit) },
    { what: 'lasts', trouble: warning(holds < recommendedShare, tight) },
  ];
  const checks = [
    ...(onlyCheapest ? [] : soundness),
    ...size.outcome.conditions.map(({ what, status, rests }) => ({
      what,
      trouble: status === 'ok' ? undefined : trouble(status, ...headlines),
      rests: [{ sources: rests }],
    })),
    { what: 'pd-regions', trouble: warning(findings.some(isAboutLoad)) },
    {
      what: 'workload',
      trouble: warning(!knowsQueries),
      rests: knowsQueries ? [] : [{ sources: ['workload.qps'] }],
    },
    { what: 'files', trouble: warning(findings.some(({ severity }) => severity === 'warning')) },
  ];
  return rendered(verdictOf(checks, headlines), language);
}

/** Returns headlines for the design, from the longest to the shortest. */
function headlinesOf(
  { nodes: all, survives: level }: Found['design'],
  { options }: Wish,
): [Message, ...Message[]] {
  const isGrown = options.from !== undefined;
  // Companions are left to the table. Monitoring would not survive a failure, so the headline must not claim that.
  const added = all.filter((one) => one.added > 0 && (isGrown || !isCompanion(one.component)));
  const nodes = listOf(
    [...groupBy(added, ({ component }) => (isGrown ? component : roleOf(component)))].map(
      ([component, own]) =>
        message(messages.nodes, { count: sum(own.map((one) => one.added)), name: componentNames[component] }),
    ),
  );
  if (isGrown) return [message(added.length === 0 ? messages.enough : messages.add, { nodes })];
  if (level === 'none') return [message(messages.carries, { nodes }), nodes];
  return [
    message(messages.survives, { nodes, level }),
    message(messages.survivesShort, { nodes, level }),
    nodes,
  ];
}
