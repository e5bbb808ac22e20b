import { formatIn, LineIndex, render, type Template } from '#core/base';
import { type AskOptions, askPlan, missingSizingKeys, type SizingKey } from '#core/generate';
import { isBrokenPlan } from '#core/input';
import { refusingFile } from '#core/workspace';
import type { PlanEdit, PlanQuestionsAnswer, PlanQuestionsParams } from '../../protocol/plan-questions';
import type { OpenDocument, Reading } from '../documents/document';
import { whyNotEditable } from '../documents/editable';
import { messages as common } from '../messages';
import { languageOf, type Session } from '../session';
import { type PlanFile, planFileOf } from './new-plan';

const messages = {
  broken: {
    en: '{path} cannot be read as a plan. Correct it first.',
    'zh-cn': '无法将 {path} 读取为规划文件，请先修正。',
  },
  complete: {
    en: 'There is nothing to ask. To change a value, edit {path}.',
    'zh-cn': '没有需要询问的内容。如需修改，请编辑 {path}。',
  },
  unanswered: { en: 'No value was given, so nothing was written.', 'zh-cn': '未填写任何值，未写入文件。' },
  title: { en: 'Plan for the cluster in {name}.', 'zh-cn': '{name} 中集群的规划。' },
} satisfies Readonly<Record<string, Template>>;

/** `regionwise/planQuestions`: the next question about a document's cluster, or the edit of its plan. */
export function planQuestions(
  session: Session,
  { uri, answers = {}, keys }: PlanQuestionsParams,
): PlanQuestionsAnswer {
  const document = session.documents.get(uri);
  const language = languageOf(session, uri);
  if (document === undefined) return { message: common.saveWhole[language] };
  const reading = session.documents.read(document);
  return nextPlanStep(planFileOf(session, document, reading), reading, { answers, keys, language });
}

/** The same for a plan that is found already. */
export function nextPlanStep(
  file: PlanFile | undefined,
  { clusters: [cluster], analysis }: Reading,
  { answers, keys, language }: Omit<AskOptions, 'text'>,
): PlanQuestionsAnswer {
  const format = formatIn(language);
  const refusal =
    file === undefined
      ? cluster && refusingFile(cluster, analysis)?.reason
      : whyNotEditable(analysis, [file.path]);
  if (refusal !== undefined) return { message: render(refusal, language) };
  if (file === undefined) return { message: format(common.saveWhole) };
  // Editors keep a byte order mark out of a document's positions.
  const before = file.text?.replace(/^\ufeff/, '');
  if (before !== undefined && isBrokenPlan(before))
    return { message: format(messages.broken, { path: file.path }) };
  const text = before ?? `# ${format(messages.title, { name: file.topology.split('/').at(-1) ?? '' })}\n`;
  const next = askPlan(file, { text, answers, keys, language });
  if ('question' in next) return next;
  if (next.text !== text)
    return { uri: file.uri, isNew: before === undefined, edit: difference(before ?? '', next.text) };
  const isUnanswered = Object.values(answers).includes('unknown');
  return { message: format(isUnanswered ? messages.unanswered : messages.complete, { path: file.path }) };
}

/** What the sizing of a document's cluster lacks. Nothing if the cluster cannot have a plan. */
export function missingKeys(session: Session, document: OpenDocument, reading: Reading): SizingKey[] {
  const file = planFileOf(session, document, reading);
  if (file === undefined || (file.plan === undefined && isBrokenPlan(file.text ?? ''))) return [];
  return missingSizingKeys(file);
}

/** The whole lines in which two texts differ, so that the cursor and the marks on other lines stay. */
function difference(before: string, after: string): PlanEdit['edit'] {
  const old = before.split(/(?<=\n)/);
  const fresh = after.split(/(?<=\n)/);
  let from = 0;
  while (old.length > 0 && old[0] === fresh[0]) {
    from += old.shift()?.length ?? 0;
    fresh.shift();
  }
  while (old.length > 0 && old.at(-1) === fresh.at(-1)) {
    old.pop();
    fresh.pop();
  }
  return { range: new LineIndex(before).range(from, from + old.join('').length), newText: fresh.join('') };
}
