import { render, translate } from '#core/base';
import { answerWith, why } from '#core/commands';
import type { WhyAnswer, WhyParams } from '../../protocol/why';
import { whyPage } from '../../report/odd-stores/page';
import { whyTitle } from '../../report/odd-stores/section';
import { type Session, sessionLanguage } from '../session';
import { pastedTextName } from './import';

/** Answers `regionwise/why` with a page that compares the stores of a pasted text. */
export function explainText(session: Session, { text }: WhyParams): WhyAnswer {
  const language = sessionLanguage(session);
  const pasted = { path: translate(pastedTextName, language), text };
  const answer = answerWith([pasted], 'stores', { language }, (files) => why(files, { language }));
  if (!answer.ok) return { problem: render(answer.problem, language) };
  const { symptoms, overall } = answer.result;
  return {
    title: translate(whyTitle, language),
    html: whyPage(answer.result, language),
    // A whole list has symptoms, and only a filtered one has no overall answer.
    listsStores: symptoms !== undefined || overall === undefined,
  };
}
