/**
 * Handles machines with an unknown zone. The failure is simulated twice: with only the known locations (`known`), and
 * with zones guessed from the subnets (`likely`). The figures come from `likely`, and the marks from `known`.
 */

import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { asLikely } from '../../model/description/failures/failed-domain';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import { type AnswerOutcome, headlineOf } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import { troublesOf } from '../../model/results/simulation/likely';
import { trouble, withCheck } from '../../model/results/verdict';
import { nodesIn, type Script, type ScriptStep } from '../../simulator/simulation/script/script';
import { ifBySubnet } from '../conditions/likely';
import { isOneLoss } from './after-simulation';
import { withoutOkMarks } from './network/cut';

const guessNotice = tr('This simulation infers the zones from the subnets.');

const guessRemark = {
  id: 'guessed-zones',
  topic: 'zones:subnets',
  part: 'assumed',
  text: message(
    tr(
      'The files do not give the zone of every machine, so the zones are guessed from the subnets. To confirm them, set `hosts` in the plan file.',
    ),
  ),
} as const;

type Simulation = Unrendered<SimulateResult>;

/**
 * Returns a script in which the machines with a guessed zone fail and return together with that zone. Undefined if no
 * failure involves such a machine.
 */
export function likelyScript(script: Script): Script | undefined {
  if (!script.steps.some((step) => step.kind === 'fail' && step.likely)) return undefined;
  const steps = script.steps.map((step): ScriptStep => {
    if (step.kind === 'fail') return { ...step, ...step.likely };
    if (step.kind === 'do' || step.mends) return step;
    // The step is a heal, which must also bring back the guessed nodes.
    const guessedNodes = step.subject.split(',').flatMap((selector) => {
      const resolved = resolveFailure(script.described, selector);
      return resolved.ok ? nodesIn(resolved.result.map(asLikely)).filter((node) => node.likelyDomains) : [];
    });
    return { ...step, nodes: [...new Set([...step.nodes, ...guessedNodes])] };
  });
  return { ...script, steps };
}

/** Returns the `likely` result with the marks, exit code and advice of the `known` result, which rests on no guess. */
export function withKnownMarks(likely: Simulation, known: Simulation, script: Script): Simulation {
  const goalsMet = ({ expect, verdict }: Simulation) =>
    [...expect, ...verdict.objectives].map(({ ok }) => ok);
  // Take the expectations and objectives from `likely` only if each has the same result in both simulations.
  const { expect, verdict } = goalsMet(likely).join() === goalsMet(known).join() ? likely : known;
  // With a single loss, the headline of `known` already gives the probable outcome ("Probably survives…"). That
  // headline is not enough if `likely` misses a goal without an outage. It does not fit a partition, which loses nothing.
  const knownHasLikelyHeadline =
    isOneLoss(script) &&
    likely.cut === undefined &&
    (likely.outage !== undefined || !goalsMet(likely).includes(false));
  const outcome = mergedOutcome(likely.outcome, known.outcome, knownHasLikelyHeadline);
  return {
    ...likely,
    statements: [guessRemark, ...(likely.statements ?? [])],
    ...(likely.cut && { cut: { ...likely.cut, sites: withoutOkMarks(likely.cut.sites) } }),
    ...(script.withLikely && {
      likely: {
        outcome: likely.likely?.outcome ?? likely.outcome,
        sites: likely.likely?.sites ?? likely.cut?.sites.map(({ status }) => status) ?? [],
        replaces: troublesOf(outcome),
      },
    }),
    expect,
    outcome,
    verdict: {
      ...verdict,
      ok: known.verdict.ok,
      next: known.verdict.next,
      sentence: paragraph([message(guessNotice), likely.verdict.sentence]),
    },
  };
}

/**
 * Returns a verdict with the known marks, and with the likely wording where that wording fits the marks. If the verdict
 * fails only with the guessed zones, it becomes unknown.
 */
function mergedOutcome(
  likely: Unrendered<AnswerOutcome>,
  known: Unrendered<AnswerOutcome>,
  knownHasLikelyHeadline: boolean,
): Unrendered<AnswerOutcome> {
  const headlines = [likely.headline, likely.short ?? likely.headline].map(ifBySubnet);
  if (known.status === 'unknown') {
    if (knownHasLikelyHeadline) return known;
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
