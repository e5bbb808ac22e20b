/** Implements the `network` command: the waits of each site, the traffic of each link, and the best place for the leaders. */

import { networkAnswer, networkWithout } from '../../answers/network/network';
import { lossResult } from '../../answers/network/site-loss';
import { downDomains } from '../../answers/survive/question';
import { rendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { describeCluster } from '../../model/description/describe';
import type { NetworkResult } from '../../model/results/network/network-result';
import type { InputFile } from '../../workspace/files';
import { open } from '../../workspace/open';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import { type AnswerOptions, answerOn } from '../answer';
import { withProvenFailure } from '../by-estimate';
import type { NetworkOptions } from '../library/types';
import { leaderAdviceOf } from './leader-advice';
import { leaderTableOf } from './leader-table';

/** Runs the library's `network` on the only cluster of the files, or on the one that the options name. */
export function network(
  files: readonly InputFile[],
  options: AnswerOptions & Pick<NetworkOptions, 'down'>,
): Result<NetworkResult> {
  const opened = open(files, options).proposal;
  if (!opened.ok) return opened;
  return withProvenFailure(opened.result, options.language, (one) =>
    answerOn(one.workspace, one.cluster, options.language, () => networkOf(one, options)),
  );
}

function networkOf(
  opened: OpenedCluster,
  options: AnswerOptions & Pick<NetworkOptions, 'down'>,
): Result<NetworkResult> {
  const { cluster, plan } = opened;
  const described = describeCluster(cluster, plan);
  const down = downDomains(described, options.down ?? []);
  if (!down.ok) return down;
  const { assumptions, ...answer } = networkAnswer(described, down.result);
  const table = answer.application
    ? leaderTableOf(opened, networkWithout(described, down.result))
    : undefined;
  // Nobody should rewrite placement rules in the middle of an outage.
  const isWhole = down.result.length === 0 && answer.now === undefined;
  const leaders = (table?.sites ?? []).map(({ site, readMs, writeMs, afterLoss }) => ({
    site: site.name,
    readMs,
    writeMs,
    afterLoss: down.result.length === 0 ? lossResult(afterLoss()) : null,
  }));
  const advice = isWhole && table && leaderAdviceOf(opened, table);
  const result = { ...answer, leaders, ...(advice && { advice }), assumptions };
  return { ok: true, result: rendered<NetworkResult>(result, options.language) };
}
