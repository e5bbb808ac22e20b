/**
 * Implements the `collect` command, which prints the shell commands that save the dumps of a running cluster. A
 * `CommandTarget` has the names and addresses that those shell commands need.
 */

import { dumpCommands } from '../answers/diagnosis/advice/collect';
import { collectScript, standaloneDump } from '../answers/diagnosis/advice/collect-script';
import { type CommandTarget, commandTargetOf } from '../answers/diagnosis/advice/command-target';
import type { Result } from '../base/result';
import { writtenPath } from '../base/text/rendered-path';
import { describeCluster } from '../model/description/describe';
import type { CollectResult } from '../model/results/collect-result';
import type { InputFile } from '../workspace/files';
import { open } from '../workspace/open';
import { resolvePath } from '../workspace/paths';
import type { AnswerOptions } from './answer';

export interface CollectOptions extends AnswerOptions {
  /** The folder to which the shell commands write the dumps. Default: `state` beside the topology, where the commands look. */
  readonly folder?: string | undefined;
}

/** The stand-in if no files are given. Its names are empty, for the user to fill in, and it has no failed PD. */
const anyCluster: CommandTarget = { platform: 'tiup', cluster: '', version: '', pdFailed: [] };

/** Returns the shell commands that fill a folder for `--state`. Without files, they suit any TiUP cluster. */
export function collect(files: readonly InputFile[], options: CollectOptions): Result<CollectResult> {
  if (files.length === 0)
    return { ok: true, result: resultFor(anyCluster, options.folder ?? 'state', options) };
  const opened = open(files, options).proposal;
  if (!opened.ok) return opened;
  const { cluster, plan } = opened.result;
  const target = commandTargetOf(describeCluster(cluster, plan), []);
  const folder = options.folder ?? resolvePath(cluster.base ?? cluster.path, 'state');
  return {
    ok: true,
    result: {
      ...resultFor(target, folder, options, cluster.name),
      cluster: cluster.name,
      path: writtenPath(cluster.path),
    },
  };
}

function resultFor(
  target: CommandTarget,
  folder: string,
  { language, clusterVersion, clusterName }: CollectOptions,
  name?: string,
): CollectResult {
  const targetWithOptions = {
    ...target,
    version: clusterVersion ?? target.version,
    cluster: target.cluster || (clusterName ?? ''),
  };
  const dumps = dumpCommands(targetWithOptions);
  return {
    schema: 'regionwise/collect/1',
    dumps: dumps.map((dump) => standaloneDump(dump, folder, language)),
    script: collectScript(dumps, name, folder, language),
  };
}
