/**
 * Implements `import --update` for a running cluster. It refreshes the plan and the dumps (the subfolder `state`) of an
 * earlier import. The topology is not changed.
 */

import { lstat, readFile, rename, rm } from 'node:fs/promises';
import { message, render } from '#core/base';
import { dumpPath, type Imported, updatePlan } from '#core/generate';
import { toJson } from '#core/model';
import { decode } from '../../files/decode';
import { errorCodeOrMessage } from '../../files/read-text';
import { type Call, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { removeMatchingFiles, withDrafts } from '../files/drafts';
import { absolutePath } from '../files/location';
import { replaceFile } from '../files/replace';
import { pathIn } from '../files/spelling';
import { cliMessages } from '../messages';
import { printWarnings } from '../output/warnings';
import { messages } from './messages';

const planName = 'topology.plan.yaml';
/** Matches the temporary files that earlier releases left in `state` after Ctrl-C. */
const oldDraftName = /^[a-z-]+\.json\.[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

/**
 * Updates the import in `folder` with the newly `imported` files. No file is replaced until all new dumps have been
 * written under temporary names. After that point, Ctrl-C waits until all files are replaced.
 */
export async function updateFolder(
  call: Call,
  folder: string,
  imported: Imported,
  today: string,
): Promise<ExitCode | Refusal> {
  const { flags, language, terminal } = call;
  const absolutePathOf = (name: string) => absolutePath(terminal.cwd, pathIn(folder, name));
  const newTextOf = (name: string) => String(imported.files.find((file) => file.path === name)?.text ?? '');
  const planPath = pathIn(folder, planName);
  const oldText = await readFile(absolutePathOf(planName)).then(decode, (error: unknown) =>
    message(messages.noPlan, { path: planPath, reason: errorCodeOrMessage(error) }),
  );
  if (typeof oldText !== 'string') return refuse(oldText);
  const planUpdate = updatePlan(planPath, oldText, newTextOf(planName), today);
  // A result with a `template` is an error message.
  if ('template' in planUpdate) return refuse(planUpdate);
  const membersPath = dumpPath('members');
  const oldMembersText = await readFile(absolutePathOf(membersPath)).then(decode, () => '');
  const clusterIds = [oldMembersText, newTextOf(membersPath)].flatMap(
    (text) => /"cluster_id":\s*(\d+)/.exec(text)?.[1] ?? [],
  );
  if (new Set(clusterIds).size > 1)
    return refuse(message(messages.otherCluster, { path: pathIn(folder, membersPath) }));

  const dumps = imported.files.filter((file) => file.path.startsWith('state/'));
  const newDumps = dumps.map((dump) => ({ path: pathIn(folder, dump.path), text: dump.text }));
  const problem = await withDrafts(newDumps, terminal.cwd, async (drafts) => {
    for (const { path, target } of drafts) {
      const oldStats = await lstat(target).catch(() => undefined);
      if (oldStats?.isDirectory()) return message(cliMessages.cannotWrite, { path, reason: 'EISDIR' });
    }
    const replaceProblem = await replaceFile({
      path: planPath,
      absolute: absolutePathOf(planName),
      oldText,
      newText: planUpdate.text,
    });
    if (replaceProblem !== undefined) return replaceProblem;
    try {
      // Remove the old dump of Regions first. If PD now lists no Regions, nothing would overwrite that dump, and it
      // would be read together with the new stores.
      if (flags.has('pd')) await rm(absolutePathOf(dumpPath('regions')), { force: true });
      for (const { draft, target } of drafts) await rename(draft, target);
    } catch (error) {
      return message(cliMessages.cannotWrite, {
        path: pathIn(folder, 'state'),
        reason: errorCodeOrMessage(error),
      });
    }
    await removeMatchingFiles(absolutePathOf('state'), (name) => oldDraftName.test(name));
    return undefined;
  });
  if (problem !== undefined) return refuse(problem);

  const files = [planPath, ...dumps.map((dump) => pathIn(folder, dump.path))];
  const warnings = [...imported.result.warnings, ...planUpdate.warnings.map((one) => render(one, language))];
  const result = { ...imported.result, files, warnings };
  printWarnings(result, call);
  const updatedLine = (name: string) => render(message(messages.updated, { path: name }), language);
  const lines = [
    updatedLine(planPath),
    ...planUpdate.changes
      .filter(({ before, after }) => before !== after)
      .map(({ key, before, after }) => `  ${key}: ${before === undefined ? '' : `${before} → `}${after}`),
    ...(dumps.length > 0 ? [updatedLine(pathIn(folder, 'state'))] : []),
  ];
  terminal.out(flags.text('format') === 'json' ? toJson(result) : `${lines.join('\n')}\n`);
  return exitCode.clean;
}
