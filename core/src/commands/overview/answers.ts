/** Asks the commands about one cluster, for its report and for its row among all clusters. */

import { figureDaysOf } from '../../answers/conditions/figure-days';
import { bearingValues, ignoredRemarks } from '../../answers/conditions/ignored';
import { restartSteps } from '../../answers/judge/outage-first';
import { timingCrash } from '../../answers/simulate/crash-times';
import { provenOf } from '../../answers/size/schedule/expected';
import { surviving } from '../../answers/survive/survive';
import { nodesNotUp } from '../../answers/why/node-states';
import { symptomsOf, whyCluster } from '../../answers/why/why';
import { withFields } from '../../base/collections/lazy-fields';
import { render } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Steps } from '../../base/steps';
import type { Analysis } from '../../check/analyse';
import { withErrors } from '../../check/errors-first';
import type { Cluster } from '../../input/cluster/cluster';
import { type Description, describeCluster } from '../../model/description/describe';
import type { NextStep } from '../../model/results/next-step';
import type { ConditionName } from '../../model/results/outcome';
import type { OverallVerdict } from '../../model/results/overview/overall-verdict';
import type { ClusterAnswers, UsualDowntime } from '../../model/results/report';
import type { SurviveResult } from '../../model/results/results';
import type { Remark } from '../../model/results/statements/remark';
import { levelsOf } from '../../present/summaries/survive';
import { survivedLevel } from '../../present/summaries/survive/key-figures';
import { ignoredValues } from '../../workspace/record/plan-values';
import { unreadFiles } from '../../workspace/record/record';
import { unanswerable } from '../../workspace/unanswerable';
import { furtherConditions, judgingParts, overallVerdict } from '../overall';
import { quickRemedies, sizeDescribed, sizingForPage } from '../size';

/**
 * Returns the answers, as far as they are shown. A `row` needs no downtime and no other problems, and only a `page`
 * needs a saving and the loss of each single node. A cluster that cannot be modelled gets no answers.
 */
export function* answering(
  cluster: Cluster,
  analysis: Analysis,
  shown: 'row' | 'screen' | 'page',
): Steps<Omit<ClusterAnswers, 'name' | 'input'>> {
  const { language, plans } = analysis;
  const unfilled = unanswerable(cluster, analysis);
  if (unfilled !== undefined) return { unfilled: render(unfilled, language), survive: undefined };
  if (cluster.fragment) return { survive: undefined };
  const size =
    shown === 'page'
      ? yield* sizingForPage(cluster, analysis, analysis)
      : sizeDescribed(
          cluster,
          plans.get(cluster),
          language,
          { today: analysis.today },
          yield* quickRemedies(cluster, analysis, analysis),
        );
  const described = describeCluster(cluster, plans.get(cluster));
  const stated = provenOf(described);
  const { plan } = stated.source;
  const survived = yield* surviving(
    stated,
    shown === 'page' ? { language, alone: true } : { language, shown: shown === 'row' ? 'row' : 'summary' },
  );
  const dated = withFields(survived, { ...figureDaysOf(cluster, plan) });
  const survive = withErrors(dated, cluster, analysis, language);
  const hasValidFiles = survive.errors === undefined && unreadFiles(cluster, analysis).length === 0;
  // The objectives are not shown for faulty files, so they need no simulation then.
  const parts = yield* judgingParts(described, hasValidFiles ? 'simulation' : 'sample', analysis, size);
  const overall = overallVerdict(parts, cluster, analysis, language);
  const conditions = [survive, size].flatMap(({ outcome }) => outcome.conditions.map(({ what }) => what));
  const ignored = ignoredIn(cluster, analysis, [...conditions, ...furtherConditions(parts)], overall);
  const verdicts = {
    size: withErrors(size, cluster, analysis, language),
    survive,
    overall,
    ...(ignored.length > 0 && { ignored }),
    ...(hasValidFiles && parts.objectives.length > 0 && { objectives: parts.objectives }),
  };
  if (shown === 'row') return verdicts;
  const [restart] = survive.now?.next ?? rendered<readonly NextStep[]>(restartSteps(described), language);
  // An outage leads the answer already.
  const isOdd =
    !survive.now && (nodesNotUp(described).length > 0 || symptomsOf(cluster, plan, language).length > 0);
  const why = isOdd ? whyCluster(cluster, plan, { language }) : undefined;
  return {
    ...verdicts,
    downtime: hasValidFiles ? yield* timingUsualDowntime(stated, survive) : undefined,
    ...(restart && { restart }),
    ...(why?.ok && { why: why.result }),
  };
}

/** Returns the statements on the ignored values that bear on these conditions. One of them may explain the verdict. */
function ignoredIn(
  cluster: Cluster,
  analysis: Analysis,
  conditions: readonly ConditionName[],
  { status, decidedBy }: OverallVerdict,
): readonly Remark[] {
  const values = ignoredValues(cluster, analysis);
  const isDoubted =
    status === 'unknown' && decidedBy === 'files' && unreadFiles(cluster, analysis).length === 0;
  const [reason] = isDoubted ? bearingValues(values, conditions).deciding : [];
  return rendered<readonly Remark[]>(ignoredRemarks(values, conditions, reason), analysis.language);
}

/** Simulates the first minutes of the largest loss that the cluster survives, so that the figure is that of `simulate`. */
function* timingUsualDowntime(
  described: Description,
  survive: SurviveResult,
): Steps<UsualDowntime | undefined> {
  const level = survivedLevel(levelsOf(survive));
  const [domain] = level?.one?.example.domains ?? [];
  if (level === undefined || domain === undefined || survive.now) return undefined;
  const client = yield* timingCrash(described, domain, 'likely');
  const ms = client.ok ? client.result.recoveredMs?.mid : undefined;
  return ms ? { level: level.name, ms } : undefined;
}
