/** Simulates a failure with the zones that the subnets suggest. The guess changes the figures, but never the marks. */

import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { asLikely } from '../../model/description/failures/failed-domain';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import { type AnswerOutcome, headlineOf } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import { trouble, withCheck } from '../../model/results/verdict';
import { nodesIn, type Script, type Step } from '../../simulator/simulation/script/script';
import { ifBySubnet } from '../conditions/likely';
import { oneLossOf } from './after-simulation';

const guessed = tr('This simulation takes the zones by subnet.');

type Simulation = Unrendered<SimulateResult>;

/** Returns a script in which guessed machines fail and return with their zones. Undefined if no failure involves any. */
export function likelyScript(script: Script): Script | undefined {
  if (!script.steps.some((step) => step.kind === 'fail' && step.likely)) return undefined;
  const steps = script.steps.map((step): Step => {
    if (step.kind === 'fail') return { ...step, ...step.likely };
    if (step.kind === 'do') return step;
    const guesses = step.subject.split(',').flatMap((part) => {
      const found = resolveFailure(script.cluster, part);
      return found.ok ? nodesIn(found.result.map(asLikely)).filter((node) => node.likelyDomains) : [];
    });
    return { ...step, nodes: [...new Set([...step.nodes, ...guesses])] };
  });
  return { ...script, steps };
}

/** Returns the `likely` result with the marks, exit code and advice of the `known` result, which rests on no guess. */
export function withKnownMarks(likely: Simulation, known: Simulation, script: Script): Simulation {
  const goals = ({ expect, verdict }: Simulation) => [...expect, ...verdict.objectives].map(({ ok }) => ok);
  const { expect, verdict } = goals(likely).join() === goals(known).join() ? likely : known;
  const isWorded =
    oneLossOf(script) !== undefined && (likely.outage !== undefined || !goals(likely).includes(false));
  return {
    ...likely,
    expect,
    outcome: outcomeOf(likely.outcome, known.outcome, isWorded),
    verdict: {
      ...verdict,
      ok: known.verdict.ok,
      next: known.verdict.next,
      sentence: paragraph([message(guessed), likely.verdict.sentence]),
    },
  };
}

/** Merges both outcomes. `isWorded` is true if `known` already has the likely answer as its headline, as for one loss. */
function outcomeOf(
  likely: Unrendered<AnswerOutcome>,
  known: Unrendered<AnswerOutcome>,
  isWorded: boolean,
): Unrendered<AnswerOutcome> {
  const headlines = [likely.headline, likely.short ?? likely.headline].map(ifBySubnet);
  if (known.status === 'unknown') {
    if (isWorded) return known;
    return { ...known, ...headlineOf('unknown', ...headlines) };
  }
  const marks = ({ conditions }: Unrendered<AnswerOutcome>) => conditions.map(({ status }) => status).join();
  if (marks(likely) === marks(known)) return likely;
  if (likely.status !== 'failed' || known.status === 'failed') return known;
  return withCheck(known, {
    what: 'zones',
    trouble: trouble('unknown', ...headlines),
    rests: [{ sources: ['hosts'] }],
  });
}
