import type { CancellationToken } from 'vscode-languageserver';
import { changeBetween, formatIn } from '#core/base';
import { answerForm } from '#core/generate';
import { clusterId } from '#core/input';
import type { PlanFormAnswer, PlanFormParams } from '../../protocol/plan-form';
import { formTitle, planFormPage } from '../../report/plan-form';
import { answerWhenIdle } from '../idle-answer';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { subjectsOf } from '../work/subjects';
import { editAnswer } from './actions/target';
import { planFileOf } from './new-plan';
import { writablePlan } from './plan-questions';

/** Answers `regionwise/planForm` with the form for a cluster's plan, and the edit that writes the form's inputs. */
export async function planForm(
  session: Session,
  { uri, cluster: id, inputs = {}, base: given, keys = [], onlyForm }: PlanFormParams,
  token: CancellationToken,
): Promise<PlanFormAnswer> {
  const language = languageOf(session, uri);
  const format = formatIn(language);
  const document = session.documents.get(uri);
  if (document === undefined) return { message: format(messages.saveWhole) };
  const reading = session.documents.read(document);
  const { analysis } = reading;
  // The report of a scenario shows a cluster of another file.
  const all = [...reading.clusters, ...analysis.clusters];
  const about = { ...reading, clusters: all.filter((one) => id === undefined || clusterId(one) === id) };
  const plan = writablePlan(planFileOf(session, document, about), about, language);
  if ('message' in plan) return plan;
  const { file, before } = plan;
  const { cluster, path } = file;
  const base = given ?? plan.text;
  const answers = Object.fromEntries(Object.entries(inputs).map(([name, value]) => [name, String(value)]));
  const options = { plan: { path, text: base }, answers, language };
  const { fields, text } = answerForm(cluster, analysis, document.inputs, options);
  // Do not create a plan until the form has a value.
  const written = before === undefined && text === base ? '' : text;
  const target = { session, document, reading, cluster, language };
  const edit =
    written === (before ?? '') ? undefined : editAnswer(target, [changeBetween(path, before ?? '', text)]);
  if (edit !== undefined && 'message' in edit) return edit;
  const index = subjectsOf(analysis, document.path).indexOf(cluster);
  const verdict =
    edit || onlyForm
      ? undefined
      : await answerWhenIdle(session, document, 'survival', { cluster: index }, token);
  const title = format(formTitle, { name: cluster.name });
  return {
    title,
    html: planFormPage({ title, fields, keys, verdict, language }),
    plan: { uri: file.uri, text: before ?? '' },
    base,
    written,
    ...(edit && 'edit' in edit && { edit }),
    refused: fields.flatMap((field) => (field.problem === undefined ? [] : field.id)),
  };
}
