/** Implements the `alerts` command: rules for Prometheus with a cluster's own limits. */

import { shellWord } from '../answers/actions/shell';
import { type AlertOptions, alertsOf } from '../answers/alerts/alerts';
import { readMatchers } from '../answers/alerts/matchers';
import { type AlertSelection, selectionOf } from '../answers/alerts/selection';
import { ignoredId } from '../answers/conditions/ignored';
import { groupBy } from '../base/collections/maps';
import { message, render, tr } from '../base/messages/message';
import { listOf } from '../base/messages/punctuation';
import type { Result } from '../base/result';
import type { Cluster } from '../input/cluster/cluster';
import { describeCluster } from '../model/description/describe';
import type { AlertsResult } from '../model/results/size/alerts-result';
import { remarksOf } from '../model/results/statements/remark';
import { chooseCluster } from '../workspace/choose-cluster';
import type { InputFile } from '../workspace/files';
import { open } from '../workspace/open';
import { folderOf, nameOf } from '../workspace/paths';
import type { Workspace } from '../workspace/workspace';
import { type AnswerOptions, answerOn } from './answer';
import type { AlertsOptions } from './library/types';

const noRule = tr('There is no rule for {alerts}. {reason}');

interface Options extends AnswerOptions, Pick<AlertsOptions, 'selector' | 'set'> {
  /** The cluster's folder, as the commands in the alerts name it. Default: the folder in the topology's path. */
  readonly folder?: string | undefined;
}

/** Runs the library's `alerts` on the only cluster of the files, or on the one that the options name. */
export function alerts(files: readonly InputFile[], options: Options): Result<AlertsResult> {
  const opened = open(files, options).proposal;
  return opened.ok ? alertsOn(opened.result.workspace, opened.result.cluster, options) : opened;
}

/** Returns the alerts of a cluster that was chosen already. `printRuleFile` turns them into the file. */
export function alertsOn(workspace: Workspace, cluster: Cluster, options: Options): Result<AlertsResult> {
  const { language, selector = [] } = options;
  const matchers = readMatchers(selector);
  if (!matchers.ok) return matchers;
  const selection = selectionOf(cluster, matchers.result);
  const commands = commandsFor(workspace, cluster, selection, options);
  const answer = answerOn(
    workspace,
    cluster,
    language,
    (_, plan) => alertsOf(describeCluster(cluster, plan), { language, commands, selection }),
    { showsAmount: true },
  );
  if (!answer.ok) return answer;
  const { outcome, omitted, warnings: ofFiles = [] } = answer.result;
  // A rule file has no headline, so all that is wrong becomes a warning.
  const warnings = [
    ...new Set([
      ...outcome.conditions.flatMap(({ what, reason }) => (what !== 'limits' && reason) || []),
      ...remarksOf(outcome).flatMap(({ id, part, text }) =>
        id === ignoredId && part === 'also' ? text : [],
      ),
    ]),
    ...[...groupBy(omitted, ({ reason }) => reason)].map(([reason, alike]) =>
      render(message(noRule, { alerts: listOf(alike.map(({ alert }) => alert)), reason }), language),
    ),
    ...ofFiles,
  ];
  return { ok: true, result: { ...answer.result, ...(warnings.length > 0 && { warnings }) } };
}

function commandsFor(
  workspace: Workspace,
  cluster: Cluster,
  { monitoredName }: AlertSelection,
  options: Options,
): AlertOptions['commands'] {
  const { folder = folderOf(cluster.path), selector = [], set = [] } = options;
  const flags = (name: string, values: readonly string[]) => values.flatMap((value) => [name, value]);
  const line = (...words: string[]) => ['regionwise', ...words].map(shellWord).join(' ');
  const chosen = chooseCluster(workspace, undefined, 'proposed').ok ? [] : [options.cluster ?? cluster.name];
  // A topology with a name of its own often has others beside it, of which this run may know nothing.
  const name = nameOf(cluster.path);
  const isOneOfMany = !cluster.kubernetes && /(?<!^topology)\.ya?ml$/.test(name) && chosen.length === 0;
  const path = [folder, isOneOfMany ? name : ''].filter(Boolean).join('/') || '.';
  const input = [path, ...flags('--cluster', chosen), ...flags('--set', set)];
  return {
    measure: line(
      'import',
      '--prometheus',
      'URL',
      ...flags('--cluster', monitoredName ? [monitoredName] : []),
      '--output',
      folder || '.',
      '--update',
    ),
    size: line('size', ...input),
    alerts: line('alerts', ...input, ...flags('--selector', selector)),
  };
}
