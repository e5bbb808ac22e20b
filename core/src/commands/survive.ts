import { type SafetyRequest, safetyQuestion } from '../answers/survive/question';
import { withDoubt } from '../answers/survive/safety';
import { type SurviveOptions, surviving } from '../answers/survive/survive';
import { withFields } from '../base/collections/lazy-fields';
import { type Message, message, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import { toEnd } from '../base/steps';
import type { Cluster } from '../input/cluster/cluster';
import { describeCluster } from '../model/description/describe';
import type { SurviveResult } from '../model/results/results';
import type { Safety } from '../model/results/safety';
import type { InputFile } from '../workspace/files';
import { unappliedPatches } from '../workspace/unapplied-patches';
import { unreadFiles } from '../workspace/unread-files';
import type { Workspace } from '../workspace/workspace';
import { type AnswerOptions, answerFrom } from './answer';

const messages = {
  unread: tr('{path} cannot be fully read'),
  patches: tr('its Kustomize patches are not applied'),
};

/** Runs the library's `survive`: which failures one cluster survives. Returns a problem for unusable input. */
export function survive(
  files: readonly InputFile[],
  options: SurviveOptions & SafetyRequest & AnswerOptions,
): Result<SurviveResult> {
  return answerFrom(files, options, (cluster, plan, workspace) => {
    const described = describeCluster(cluster, plan);
    // The safety question asks whether the cluster survives the loss of one more failure domain. `options.require`
    // names the level of that domain, and `options.down` lists the domains that are already lost.
    const hasSafetyQuestion = options.require !== undefined || (options.down ?? []).length > 0;
    const question = hasSafetyQuestion ? safetyQuestion(described, options) : undefined;
    if (question?.ok === false) return question;
    const result = toEnd(surviving(described, options, question?.result), options.onStep);
    const doubt = result.safety && leftOutOf(cluster, workspace);
    if (result.safety === undefined || doubt === undefined) return { ok: true, result };
    const safety = rendered<Safety>(withDoubt(result.safety, doubt), options.language);
    return { ok: true, result: withFields(result, { safety }) };
  });
}

/** Returns a clause on a file that the answer leaves out, and that could change it. */
function leftOutOf(cluster: Cluster, workspace: Workspace): Message | undefined {
  const [unread] = unreadFiles(cluster, workspace);
  if (unread !== undefined) return message(messages.unread, { path: unread.file.path });
  return unappliedPatches(cluster, workspace).length > 0 ? message(messages.patches) : undefined;
}
