/** Lists the files that `compare --output` writes. */

import type { Language } from '../../base/messages/message';
import { leaderFileNames } from '../../generate/new/leader-files';
import { leaderScriptOf } from '../../generate/reshape/leader-rules';
import { planPath } from '../../input/formats/plan/edit';
import type { InputFile } from '../../workspace/files';
import { filesAbout } from '../../workspace/files-about';
import { folderOf } from '../../workspace/paths';
import type { OpenedCluster } from '../../workspace/proposal/proposal';

/**
 * Returns the files of a version for a folder of its own, the topology first and without dumps.
 * The topology and the plan get today's names. A
 * version without a plan or rules of its own has today's, so it gets those files too.
 */
export function filesToWrite(
  today: OpenedCluster | undefined,
  version: OpenedCluster,
  language: Language,
): Pick<InputFile, 'path' | 'text'>[] {
  const { cluster, workspace, plan } = version;
  const nameOf = (path: string) => path.slice(folderOf(path).length).replace(/^\//, '');
  // A scale-out file is written beside its base, so both keep their names.
  const name = nameOf(cluster.base === undefined ? (today ?? version).cluster.path : cluster.path);
  const textOf = (path: string) =>
    [...workspace.files, ...(today?.workspace.files ?? [])].find(
      (file) => file.path === path && file.dump === undefined,
    )?.parsed.text;
  const paths = [
    cluster.path,
    ...filesAbout(cluster, workspace),
    ...(cluster.placement?.ruleFiles.map(({ path }) => path) ?? []),
    ...(cluster.placement?.policies.map(({ at }) => at.block.path) ?? []),
  ];
  const files = paths.flatMap((path) => {
    const text = textOf(path);
    const written =
      path === cluster.path
        ? name
        : path === plan?.path && cluster.base === undefined
          ? planPath(name)
          : nameOf(path);
    return text === undefined ? [] : [[written, { path: written, text }] as const];
  });
  const script = leaderScriptOf(version, language);
  return [
    ...new Map(files).values(),
    ...(script === undefined ? [] : [{ path: leaderFileNames.script, text: script }]),
  ];
}
