/**
 * This module implements `import --update`, which refreshes the plan and the dumps of an earlier import. The topology
 * is not changed.
 */

import { lstat, readFile, rename, rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { message, render } from '#core/base';
import { dumpPath, type Imported, updatePlan } from '#core/generate';
import { toJson } from '#core/model';
import { decode } from '../../files/decode';
import { reasonOf } from '../../files/read-text';
import { type Call, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { removeNamed, withDrafts } from '../files/drafts';
import { replaceFile } from '../files/replace';
import { pathIn } from '../files/spelling';
import { words } from '../messages';
import { printWarnings } from '../output/warnings';
import { messages } from './messages';

const planName = 'topology.plan.yaml';
/** Matches the temporary files that earlier releases left in `state` after Ctrl-C. */
const oldDraftName = /^[a-z-]+\.json\.[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

/**
 * Updates the import in `folder`. No file is replaced until all new dumps are on the disk. After that point, Ctrl-C
 * waits until all files are replaced.
 */
export async function updateFolder(
  call: Call,
  folder: string,
  imported: Imported,
): Promise<ExitCode | Refusal> {
  const { flags, language, terminal } = call;
  const absoluteOf = (name: string) => resolve(terminal.cwd, folder, name);
  const newTextOf = (name: string) => String(imported.files.find((file) => file.path === name)?.text ?? '');
  const path = pathIn(folder, planName);
  const oldText = await readFile(absoluteOf(planName)).then(decode, (error: unknown) =>
    message(messages.noPlan, { path, reason: reasonOf(error) }),
  );
  if (typeof oldText !== 'string') return refuse(oldText);
  const update = updatePlan(path, oldText, newTextOf(planName));
  if ('template' in update) return refuse(update);
  const members = dumpPath('members');
  const oldMembers = await readFile(absoluteOf(members)).then(decode, () => '');
  const ids = [oldMembers, newTextOf(members)].flatMap(
    (text) => /"cluster_id":\s*(\d+)/.exec(text)?.[1] ?? [],
  );
  if (new Set(ids).size > 1) return refuse(message(messages.otherCluster, { path: pathIn(folder, members) }));

  const dumps = imported.files.filter((file) => file.path.startsWith('state/'));
  const staged = dumps.map((dump) => ({ path: pathIn(folder, dump.path), text: dump.text }));
  const problem = await withDrafts(staged, terminal.cwd, async (drafts) => {
    for (const { path, target } of drafts) {
      const old = await lstat(target).catch(() => undefined);
      if (old?.isDirectory()) return message(words.cannotWrite, { path, reason: 'EISDIR' });
    }
    const failed = await replaceFile({ path, absolute: absoluteOf(planName), oldText, newText: update.text });
    if (failed !== undefined) return failed;
    try {
      // Old Regions must not stay beside new stores, even if PD lists none now.
      if (flags.has('pd')) await rm(absoluteOf(dumpPath('regions')), { force: true });
      for (const { draft, target } of drafts) await rename(draft, target);
    } catch (error) {
      return message(words.cannotWrite, { path: pathIn(folder, 'state'), reason: reasonOf(error) });
    }
    await removeNamed(absoluteOf('state'), (name) => oldDraftName.test(name));
    return undefined;
  });
  if (problem !== undefined) return refuse(problem);

  const files = [path, ...dumps.map((dump) => pathIn(folder, dump.path))];
  const warnings = [...imported.result.warnings, ...update.warnings.map((one) => render(one, language))];
  const result = { ...imported.result, files, warnings };
  printWarnings(result, call);
  const updated = (name: string) => render(message(messages.updated, { path: name }), language);
  const lines = [
    updated(path),
    ...update.changes
      .filter(({ before, after }) => before !== after)
      .map(({ key, before, after }) => `  ${key}: ${before === undefined ? '' : `${before} → `}${after}`),
    ...(dumps.length > 0 ? [updated(pathIn(folder, 'state'))] : []),
  ];
  terminal.out(flags.text('format') === 'json' ? toJson(result) : `${lines.join('\n')}\n`);
  return exitCode.clean;
}
