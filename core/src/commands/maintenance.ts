import { type MaintenanceRequest, planningMaintenance, safetyFor } from '../answers/maintenance/maintenance';
import { withFields } from '../base/collections/lazy-fields';
import type { Result } from '../base/result';
import { type Steps, toEnd } from '../base/steps';
import { describeCluster } from '../model/description/describe';
import type { MaintenanceResult } from '../model/results/maintenance-result';
import type { InputFile } from '../workspace/files';
import { open, runningOf } from '../workspace/open';
import type { OpenedCluster } from '../workspace/proposal/proposal';
import { unreadFiles } from '../workspace/record/record';
import { unreadParts } from '../workspace/unread';
import { type AnswerOptions, answerOn } from './answer';
import { provingFailure } from './by-estimate';

/** Runs the library's `maintenance` on the only cluster of the files, or on the one that the options name. */
export function maintenance(
  files: readonly InputFile[],
  options: MaintenanceRequest & AnswerOptions,
): Result<MaintenanceResult> {
  const opened = open(files, options).today;
  return opened.ok ? toEnd(maintenanceOn(opened.result, options), options.onStep) : opened;
}

/** Plans the maintenance of what runs of a cluster, yielding every few milliseconds. Planned nodes carry no load yet. */
export function maintenanceOn(
  opened: OpenedCluster,
  request: MaintenanceRequest,
): Steps<Result<MaintenanceResult>> {
  return provingFailure(runningOf(opened), request.language, (one) => planning(one, request));
}

function* planning(
  { workspace, cluster, plan }: OpenedCluster,
  request: MaintenanceRequest,
): Generator<void, Result<MaintenanceResult>> {
  const planned = yield* planningMaintenance(describeCluster(cluster, plan), request);
  // An error only warns if all of the file was read. A skipped part may have nodes on the same machines.
  const isDeployed = unreadParts(cluster, workspace).length === 0;
  const unread = unreadFiles(cluster, workspace, 'stops');
  const answer = answerOn(workspace, cluster, request.language, () => planned, {
    isDeployed,
    unread,
    hasCommands: true,
  });
  if (!planned.ok || !answer.ok || answer.result.together === null) return answer;
  // A script reads `together`, so it follows a mark that the files have changed.
  const together = {
    ...answer.result.together,
    answer: safetyFor(planned.result.outcome.status, answer.result.outcome.status),
  };
  return { ok: true, result: withFields(answer.result, { together }) };
}
