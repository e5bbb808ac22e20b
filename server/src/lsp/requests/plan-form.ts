import { changeBetween, formatIn } from '#core/base';
import { answerForm, eventIndexOf } from '#core/generate';
import type { PlanFormAnswer, PlanFormParams } from '../../protocol/plan-form';
import { eventFormTitle, formTitle, planFormPage } from '../../report/plan-form';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { clustersWithId } from '../work/document-clusters';
import { editAnswer } from './actions/target';
import { canReadHistory } from './import';
import { planFileOf } from './new-plan';
import { writablePlan } from './plan-questions';

/**
 * Answers `regionwise/planForm`. Returns the form for a cluster's plan, and an edit that writes the form's inputs into
 * the plan. The inputs are always applied to `base`, the plan's text from when the form was opened, so clearing an
 * input undoes its change.
 */
export function planForm(
  session: Session,
  {
    uri,
    cluster: wantedClusterId,
    inputs = {},
    base: baseFromClient,
    keys: highlightedKeys = [],
  }: PlanFormParams,
): PlanFormAnswer {
  const language = languageOf(session, uri);
  const format = formatIn(language);
  const document = session.documents.get(uri);
  if (document === undefined) return { message: format(messages.saveWhole) };
  const reading = session.documents.read(document);
  const { analysis } = reading;
  const clusterReading = { ...reading, clusters: clustersWithId(analysis, document.path, wantedClusterId) };
  const plan = writablePlan(planFileOf(session, document, clusterReading), clusterReading, language);
  if ('message' in plan) return plan;
  const { file, before: currentText } = plan;
  const { cluster, path } = file;
  const base = baseFromClient ?? plan.text;
  const answers = Object.fromEntries(Object.entries(inputs).map(([name, value]) => [name, String(value)]));
  const options = {
    plan: { path, text: base },
    answers,
    keys: highlightedKeys,
    today: document.today,
    language,
  };
  const { fields, text: textWithInputs } = answerForm(cluster, analysis, options);
  // Do not create a plan until the form has a value.
  const resultingText = currentText === undefined && textWithInputs === base ? '' : textWithInputs;
  const target = { session, document, reading, cluster, language };
  const edit =
    resultingText === (currentText ?? '')
      ? undefined
      : editAnswer(target, [changeBetween(path, currentText ?? '', textWithInputs)]);
  if (edit !== undefined && 'message' in edit) return edit;
  const isEvent = eventIndexOf(highlightedKeys) !== undefined;
  const offersHistory = canReadHistory(session, document, cluster);
  const invalid = fields.filter(({ problem }) => problem !== undefined);
  const title = format(isEvent ? eventFormTitle : formTitle, { name: cluster.name });
  return {
    title,
    html: planFormPage({ title, fields, highlightedKeys, isEvent, offersHistory, language }),
    plan: { uri: file.uri, text: currentText ?? '' },
    base,
    written: resultingText,
    ...(edit && 'edit' in edit && { edit }),
    // An event is written as a whole, or not at all.
    refused: (isEvent && invalid.length > 0 ? fields : invalid).map(({ id }) => id),
  };
}
