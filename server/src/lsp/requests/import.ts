import { render, tr, translate } from '#core/base';
import { importWarnings, pastedIn, wholeFiles } from '#core/commands';
import { addToImport, type EarlierImport, importedPaths, importFiles } from '#core/generate';
import { isPlanName } from '#core/workspace';
import type { ImportAnswer, ImportParams } from '../../protocol/import';
import { importPage, importTitle } from '../../report/import-page';
import { withoutCommandLineAdvice } from '../../report/sentences';
import { resolveUri } from '../documents/neighbours';
import { type Session, sessionLanguage } from '../session';

/** The name of pasted text. Messages use it where they would use a file name. */
export const pastedTextName = tr('pasted text');

/**
 * Answers `regionwise/import` with the files that `regionwise import` would create for a pasted text. `into` may be the
 * URI of an earlier import of the same cluster; the answer then updates those files. With `quiet`, unrecognised text
 * gives null instead of a problem.
 */
export async function importText(
  session: Session,
  { text, quiet, into }: ImportParams,
): Promise<ImportAnswer | null> {
  if (quiet === true && pastedIn({ path: 'pasted.yaml', text }) === undefined) return null;
  const language = sessionLanguage(session);
  const pasted = [{ path: translate(pastedTextName, language), text }];
  const earlier = into === undefined ? undefined : await earlierImport(session, into);
  const options = { language, today: session.host.today() };
  const addition = earlier && addToImport(earlier, pasted, options);
  // Text that does not belong to the earlier import (`isUnrelated`) is imported on its own.
  const isAddition = addition !== undefined && (addition.ok || addition.isUnrelated !== true);
  const answer = isAddition ? addition : importFiles(pasted, options);
  if (!answer.ok) return { problem: withoutCommandLineAdvice(render(answer.problem, language)) };
  const { result } = answer.result;
  const previousTexts = new Map(isAddition ? earlier?.files.map((file) => [file.path, file.text]) : []);
  return {
    files: wholeFiles(answer.result).map(({ path, text }) => {
      const before = previousTexts.get(path);
      return { name: path, text, ...(before !== undefined && { before }) };
    }),
    ...(isAddition && { isAddition }),
    ...(result.name !== undefined && { name: result.name }),
    warnings: importWarnings(result, language),
    page: { title: translate(importTitle, language), html: importPage(result, isAddition, language) },
  };
}

/** Reads the current files of an earlier import, given the URI of its topology or its plan. */
async function earlierImport({ documents }: Session, uri: string): Promise<EarlierImport | undefined> {
  const name = documents.pathOf(uri).split('/').at(-1) ?? '';
  if (!/\.ya?ml$/i.test(name) || uri.startsWith('untitled:')) return undefined;
  const topology = isPlanName(name) ? name.replace(/\.plan(\.ya?ml)$/i, '$1') : name;
  const files = importedPaths(topology).map(async (path) => {
    const text = await documents.textOf(resolveUri(uri, path) ?? uri);
    return text === undefined ? [] : [{ path, text }];
  });
  return { topology, files: (await Promise.all(files)).flat() };
}
