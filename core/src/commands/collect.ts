/**
 * Implements the `collect` command, which prints the shell commands that save the dumps of a running cluster. A
 * `CommandTarget` has the names and addresses that those shell commands need.
 */

import { dumpCommands } from '../answers/diagnosis/advice/collect';
import { collectScript, standaloneDump } from '../answers/diagnosis/advice/collect-script';
import { type CommandTarget, commandTargetOf } from '../answers/diagnosis/advice/command-target';
import type { Result } from '../base/result';
import { describeCluster } from '../model/description/describe';
import type { CollectResult } from '../model/results/collect-result';
import type { InputFile } from '../workspace/files';
import type { AnswerOptions } from './answer';
import { openCluster } from './answer';

export interface CollectOptions extends AnswerOptions {
  /** The folder to which the shell commands write the dumps. */
  readonly folder: string;
}

/** The stand-in if no files are given. Its names are empty, for the user to fill in, and it has no failed PD. */
const anyCluster: CommandTarget = { platform: 'tiup', cluster: '', version: '', pdFailed: [] };

/** Returns the shell commands that fill a folder for `--state`. Without files, they suit any TiUP cluster. */
export function collect(files: readonly InputFile[], options: CollectOptions): Result<CollectResult> {
  if (files.length === 0) return { ok: true, result: resultFor(anyCluster, options) };
  const opened = openCluster(files, options);
  if (!opened.ok) return opened;
  const { cluster, plan } = opened.result;
  const target = commandTargetOf(describeCluster(cluster, plan), []);
  return {
    ok: true,
    result: { ...resultFor(target, options, cluster.name), cluster: cluster.name, path: cluster.path },
  };
}

function resultFor(
  target: CommandTarget,
  { folder, language, clusterVersion, clusterName }: CollectOptions,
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
    folder,
    dumps: dumps.map((dump) => standaloneDump(dump, folder, language)),
    script: collectScript(dumps, name, folder, language),
  };
}
