/**
 * Implements the `compare` command, which puts options side by side. The first option is today's cluster. Each other
 * version of that cluster is a proposal for it, and a different cluster stands on its own.
 */

import { render } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import type { Steps } from '../../base/steps';
import type { Headline } from '../../model/results/outcome';
import type { ComparedOption, CompareResult } from '../../model/results/proposal/compare-result';
import type { InputFile } from '../../workspace/files';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import type { AnswerOptions } from '../answer';
import { changingTo } from '../change';
import { isDump, openAlone, openProposal, openToday } from '../open-proposal';
import type { ProspectOptions } from '../what-if/prospects';
import { compareHeadline } from './headline';
import { figuresOf, unreadFigures } from './option';

export interface CompareCommandOptions extends AnswerOptions, ProspectOptions {
  /** The names of today's cluster and of the other options. The default is the path of each topology. */
  readonly names?: readonly string[] | undefined;
}

/**
 * Compares today's files with each list of `others`. Without others, a scale-out file among today's files is the other
 * option. An option that cannot be used is shown with its problem. Fails only if no option can be used.
 */
export function* comparing(
  todaysFiles: readonly InputFile[],
  others: readonly (readonly InputFile[])[],
  { names = [], ...options }: CompareCommandOptions,
): Steps<Result<CompareResult>> {
  const { language } = options;
  const proposals = (others.length > 0 ? others : [todaysFiles])
    .map((wanted) => ({ wanted, proposal: openProposal({ today: todaysFiles, wanted }, options) }))
    .filter(
      ({ proposal }) => others.length > 0 || (proposal.ok && proposal.result.cluster.base !== undefined),
    );
  // The dumps beside another version of today's cluster describe today's, as they do for `change`.
  const dumps = todaysFiles.some(isDump)
    ? []
    : (proposals.find(({ proposal }) => proposal.ok)?.wanted.filter(isDump) ?? []);
  const today = openToday([...todaysFiles, ...dumps], options);
  const opened = proposals.map(({ wanted, proposal }) =>
    proposal.ok ? proposal : openAlone(wanted, options),
  );
  if (!today.ok && opened.every(({ ok }) => !ok)) return today;
  function* optionOf(index: number, files: readonly InputFile[], cluster: Result<OpenedCluster>) {
    const name = names[index] ?? (cluster.ok ? cluster.result.cluster.path : (files[0]?.path ?? ''));
    const figures = cluster.ok
      ? yield* figuresOf(cluster.result, options)
      : unreadFigures(cluster.problem, language);
    return { name, ...figures, change: null };
  }
  const first: ComparedOption = yield* optionOf(0, todaysFiles, today);
  const compared = [first];
  for (const [index, { wanted, proposal }] of proposals.entries()) {
    const option = yield* optionOf(index + 1, wanted, opened[index] ?? proposal);
    const planned = proposal.ok ? yield* changingTo(proposal.result, language) : proposal;
    if (planned.ok) {
      const { ok, steps, minutes, outcome } = planned.result;
      const change = {
        ok,
        steps: steps.length,
        minutes,
        outcome: { status: outcome.status, headline: outcome.headline },
      };
      compared.push({ ...option, change });
    } else
      compared.push(
        today.ok && option.problem === undefined
          ? { ...option, noChange: render(planned.problem, language) }
          : option,
      );
  }
  const outcome = rendered<Headline>(compareHeadline(first, compared.at(-1) ?? first), language);
  return { ok: true, result: { schema: 'regionwise/compare/1', outcome, options: compared } };
}
