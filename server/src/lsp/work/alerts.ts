/** The background job behind the button *Alert rules…*. */

import { render } from '#core/base';
import type { Analysis } from '#core/check';
import { alertsOn, pendingProposal, printRuleFile, ruleFileNames, underPresentLoad } from '#core/commands';
import { clusterId } from '#core/input';
import { proposalOf } from '#core/workspace';
import type { ReportActionAnswer } from '../../protocol/report-action';
import { deployedVersionOf } from './change';
import type { PurchasePlanJobParams } from './proposal/purchase-plan';

/** Returns the rule file, or undefined if the files lack the cluster. */
export function* alertRules(
  analysis: Analysis,
  { path, language, cluster: id, bought }: Omit<PurchasePlanJobParams, 'wanted' | 'shown'>,
): Generator<unknown, ReportActionAnswer | undefined> {
  const stated = analysis.clusters.find((one) => one.path === path && clusterId(one) === id);
  if (stated === undefined) return undefined;
  const files = proposalOf(analysis, stated);
  // Machines that are not bought yet would raise the limits, and the alerts would come too late.
  const pending = pendingProposal(files, bought && deployedVersionOf(path, bought));
  const { workspace, cluster } = pending ? underPresentLoad(pending, files) : files.today;
  yield;
  const answer = alertsOn(workspace, cluster, { language, today: analysis.today });
  // TiDB Operator 2 has no TidbMonitor, and its manual uses Prometheus Operator.
  const format = cluster.kind === 'operator-v2' ? 'prometheusrule' : 'text';
  return answer.ok
    ? { file: { name: ruleFileNames[format], text: printRuleFile(answer.result, language, format) } }
    : { message: render(answer.problem, language) };
}
