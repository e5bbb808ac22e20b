/** Builds the summary of a whole cluster from the answers of `survive` and `size`. It works out nothing itself. */

import { correctionId, ignoredId } from '../../../answers/conditions/ignored';
import { isEnough } from '../../../answers/size/order';
import { groupBy } from '../../../base/collections/maps';
import { type Language, message, render, tr } from '../../../base/messages/message';
import { fitsHeadline, type Headline, hasSameCause } from '../../../model/results/outcome';
import type { ClusterAnswers, ObjectiveVerdict, OverallVerdict } from '../../../model/results/report';
import type { UncountedValue } from '../../../model/results/statements/uncounted';
import { chooseStatements } from '../../first-screen';
import { asSentence } from '../../screen';
import type { Statement, Summary } from '../../summary';
import { statementsOf, stepStatements } from '../parts';
import { sizeSummary } from '../size';
import { costFigure, sizeKeyFigures } from '../size/key-figures';
import { levelsOf, surviveSummary } from '../survive';
import { survivalFigure } from '../survive/key-figures';
import { uncountedStatements } from '../uncounted';

const messages = {
  fragment: tr('This file is only a part of a cluster'),
  objective: tr('The plan file sets this goal in `objectives.{key}`.'),
  errors: tr('The other answers may be wrong until the files are corrected.'),
  workload: tr('Enter your data size and hardware, to see how long the cluster lasts.'),
};

/** The actions of an answer that only lead to another answer, or that the findings replace. */
const idleSteps = ['simulate', 'cut-link', 'fix-errors', 'size'];

/** The statements that the overview makes for all its answers together. */
const toldOnce = [ignoredId, correctionId, 'uncounted'];

/** The headline with the statements that explain it and act on it. */
interface Lead {
  readonly outcome: Headline;
  readonly statements: readonly Statement[];
}

/**
 * Returns the worst verdict with its own reason and first action, and one statement for each other verdict that is
 * no ✓. The id of an action or a problem says which answer has more: `failures`, `capacity`, `stores` or `workload`.
 */
export function overviewSummary(cluster: ClusterAnswers, language: Language): Summary {
  const { name, survive, size, overall, unfilled, downtime, restart, ignored = [] } = cluster;
  const head = { subject: [name], sections: () => [] };
  if (survive === undefined || overall === undefined) {
    const headline = unfilled ?? render(message(messages.fragment), language);
    return { ...head, outcome: { status: 'unknown', headline }, statements: [] };
  }
  const lead = ignored.some(({ part }) => part === 'reason')
    ? { outcome: overall, statements: ignored }
    : leadOf(cluster, overall, language);
  const hasWorkload = size === undefined || size.unread !== undefined || isEnough(size.needs) !== undefined;
  const [survival, cost] = [survivalFigure(survive, levelsOf(survive), downtime), size && costFigure(size)];
  const figures = [survival, ...(size ? sizeKeyFigures(size) : [])].flatMap((figure) => figure ?? []);
  return {
    ...head,
    outcome: lead.outcome,
    // The cost takes the place of the CPU, unless that is in trouble.
    keyFigures: () =>
      cost === undefined
        ? figures
        : [...figures.filter(({ id, status }) => id !== 'cpu' || status), cost].slice(0, 4),
    statements: [
      ...lead.statements.filter(({ part }) => part === 'reason'),
      ...(restart
        ? stepStatements('restart', [restart])
        : lead.statements.filter(({ part }) => part === 'todo')),
      ...otherProblems(cluster, hasWorkload, language),
      ...ignored.filter(({ part }) => part === 'also'),
      ...uncountedStatements(uncountedOf(cluster)),
      ...statementsOf(
        { id: 'workload', topic: 'data', part: 'also', rank: 'vital', status: 'unknown' },
        !hasWorkload && message(messages.workload),
      ),
    ],
  };
}

/** Returns the values that `survive` or `size` does not count, each once. */
export function uncountedOf({ survive, size }: ClusterAnswers): UncountedValue[] {
  const all = [survive, size].flatMap((answer) => answer?.uncounted ?? []);
  return [...groupBy(all, ({ component, key, value }) => `${component} ${key} ${value}`).values()].map(
    ([first]) => first,
  );
}

function leadOf(cluster: ClusterAnswers, overall: OverallVerdict, language: Language): Lead {
  const { survive, size, objectives = [], input } = cluster;
  const leadFrom = (id: string, summary: Summary): Lead => {
    const shown = [...chooseStatements(summary).shown].filter((one) => !toldOnce.includes(one.id));
    const steps = shown.filter((one) => one.part === 'todo' && !idleSteps.includes(one.id));
    // The recommended option answers the headline, even if a check comes before it.
    const step = steps.find((one) => one.id === 'option') ?? steps[0] ?? settlingStep(shown, summary.outcome);
    const action = step && overall.status !== 'ok' ? [{ ...step, id, table: undefined }] : [];
    return { outcome: overall, statements: [...shown.filter(({ part }) => part === 'reason'), ...action] };
  };
  const reason = { id: 'cause', topic: 'cause', part: 'reason', rank: 'main' } as const;
  if (survive && overall.topic !== 'capacity' && hasSameCause(survive.outcome, overall))
    return leadFrom('failures', surviveSummary(survive, { language, input }));
  if (size && overall.topic === 'capacity' && hasSameCause(size.outcome, overall))
    return leadFrom('capacity', sizeSummary(size, { language, input }));
  const objective = objectives.find((one) => hasSameCause(one, overall));
  if (objective === undefined)
    return {
      outcome: overall,
      statements: statementsOf(reason, overall.topic === 'findings' && message(messages.errors)),
    };
  if (fitsHeadline(objective.sentence))
    return {
      outcome: overall,
      statements: statementsOf(reason, message(messages.objective, { key: objective.key })),
    };
  return {
    outcome: { ...overall, headline: overall.short ?? overall.headline },
    statements: statementsOf(reason, asSentence(whyOf(objective), language)),
  };
}

/** Returns the main assumption as an action, if the answer is unknown. Its text says how to settle it. */
function settlingStep(shown: readonly Statement[], { status }: Headline): Statement | undefined {
  const assumption = shown.find(({ part }) => part === 'assumed');
  return assumption && status === 'unknown' ? { ...assumption, part: 'todo' } : undefined;
}

function whyOf({ conditions, sentence }: ObjectiveVerdict): string {
  return conditions.find(({ status }) => status !== 'ok')?.reason ?? sentence;
}

/** Returns the verdicts that are no ✓ and have another cause than the headline. The findings speak of the files. */
function otherProblems(cluster: ClusterAnswers, hasWorkload: boolean, language: Language): Statement[] {
  const { survive, size, objectives = [], overall, why } = cluster;
  const verdicts = [
    { id: 'failures', verdict: survive?.outcome },
    // Without a workload, an unknown capacity is normal.
    {
      id: 'capacity',
      verdict: hasWorkload || size?.outcome.status !== 'unknown' ? size?.outcome : undefined,
    },
    // The lead has said already that the capacity runs short.
    ...objectives
      .filter(({ key, topic }) => !(key === 'survive' && topic === 'capacity' && overall?.topic === topic))
      .map((one) => ({ id: one.topic, verdict: { ...one, headline: one.sentence } })),
    { id: 'stores', verdict: why?.outcome },
  ];
  const causes = new Set([overall?.decidedBy, 'files']);
  return verdicts.flatMap(({ id, verdict }, index): Statement[] => {
    if (
      verdict === undefined ||
      verdict.status === 'ok' ||
      (id !== 'stores' && causes.has(verdict.decidedBy))
    )
      return [];
    causes.add(verdict.decidedBy);
    const { status, headline } = verdict;
    return [
      {
        id,
        topic: `cause:${index}`,
        part: 'also',
        rank: 'vital',
        status,
        text: asSentence(headline, language),
      },
    ];
  });
}
