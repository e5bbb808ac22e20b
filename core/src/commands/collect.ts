import { dumpCommands } from '../answers/diagnosis/advice/collect';
import { type Subject, subjectOf } from '../answers/diagnosis/advice/subject';
import { translate } from '../base/messages/message';
import type { Result } from '../base/result';
import { describeCluster } from '../model/description/describe';
import type { CollectResult } from '../model/results/collect-result';
import type { InputFile } from '../workspace/files';
import type { AnswerOptions } from './answer';
import { openCluster } from './answer';

export interface CollectOptions extends AnswerOptions {
  /** The folder to which the commands write the dumps. */
  readonly folder: string;
}

/** The subject if no files are given. Its names are empty, for the user to fill in. */
const anyCluster: Subject = { platform: 'tiup', cluster: '', version: '', pdFailed: [] };

/** Returns the commands that fill a folder for `--state`. Without files, they suit any TiUP cluster. */
export function collect(files: readonly InputFile[], options: CollectOptions): Result<CollectResult> {
  if (files.length === 0) return { ok: true, result: resultFor(anyCluster, options) };
  const opened = openCluster(files, options);
  if (!opened.ok) return opened;
  const { cluster, plan } = opened.result;
  const subject = subjectOf(describeCluster(cluster, plan), []);
  return { ok: true, result: { ...resultFor(subject, options), cluster: cluster.name, path: cluster.path } };
}

function resultFor(
  subject: Subject,
  { folder, language, clusterVersion, clusterName }: CollectOptions,
): CollectResult {
  const known = {
    ...subject,
    version: clusterVersion ?? subject.version,
    cluster: subject.cluster || (clusterName ?? ''),
  };
  return {
    schema: 'regionwise/collect/1',
    folder,
    dumps: dumpCommands(known, folder).map(({ about, ...dump }) => ({
      ...dump,
      about: translate(about, language),
    })),
  };
}
