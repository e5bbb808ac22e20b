import type { Language } from '../../base/messages/message';
import { asRunning } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { copiesOf } from '../../model/description/data';
import { describeCluster } from '../../model/description/describe';
import type { SizeResult } from '../../model/results/size-result';
import { type SizeOptions, sizeCluster } from '../../model/sizing/size';
import { type Answer, type AnswerOptions, answerFrom } from './answer';
import type { InputFile } from './files';

type Outlook = Pick<SizeOptions, 'horizon' | 'today'>;

export interface SizeAsked extends AnswerOptions, Outlook {}

/**
 * `size` of the library: what one cluster holds and needs, with the plan beside its topology
 * (`topology.plan.yaml` for `topology.yaml`) where the files hold one.
 */
export function size(files: readonly InputFile[], options: SizeAsked): Answer<SizeResult> {
  return answerFrom(files, options, (cluster, plan) => ({
    ok: true,
    result: sizeDescribed(cluster, plan, options.language, options),
  }));
}

/** The same for a cluster that was read already, with its plan and what dumps say of it. */
export function sizeDescribed(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
  outlook: Outlook = {},
): SizeResult {
  const { classes, nodes } = describeCluster(cluster, plan);
  const copies = copiesOf(classes, nodes.filter(({ role }) => role === 'tikv').length);
  return sizeCluster(asRunning(cluster), plan, { ...outlook, language, copies });
}
