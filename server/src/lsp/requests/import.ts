import { render } from '#core/base';
import { importWarnings, pastedIn, wholeFiles } from '#core/commands';
import { importFiles } from '#core/generate';
import type { ImportAnswer, ImportParams } from '../../protocol/import';
import { languageOfAll, type Session } from '../session';

const source = { en: 'The pasted text', 'zh-cn': '粘贴的文本' };

/** `regionwise/import`: the files that `regionwise import` writes for a text. */
export function importText(session: Session, { text, quiet }: ImportParams): ImportAnswer | null {
  if (quiet === true && pastedIn({ path: 'pasted.yaml', text }) === undefined) return null;
  const language = languageOfAll(session);
  const answer = importFiles([{ path: source[language], text }], { language });
  if (!answer.ok) return { problem: render(answer.problem, language) };
  return {
    files: wholeFiles(answer.result).map(({ path, text }) => ({ name: path, text })),
    warnings: importWarnings(answer.result.result, language),
  };
}
