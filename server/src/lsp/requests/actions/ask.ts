import { tr, translate } from '#core/base';
import type { AskAction, ReportActionAnswer } from '../../../protocol/report-action';
import { planFileOf } from '../new-plan';
import { nextPlanStep } from '../plan-questions';
import { editAnswer, outdated, type Target } from './target';

const words = {
  done: tr('Your answers are in {files}.'),
  open: tr('Open the Plan'),
};

/** The next question for keys of the plan, or the edit that writes the answers. */
export function askAction(
  target: Target,
  { keys }: AskAction,
  answers: Readonly<Record<string, string>>,
): ReportActionAnswer {
  const { session, document, reading, cluster, language } = target;
  if (cluster === undefined) return { message: translate(outdated, language) };
  const about = { ...reading, clusters: [cluster, ...reading.clusters] };
  const file = planFileOf(session, document, about);
  const next = nextPlanStep(file, about, { answers, keys, language });
  return 'change' in next ? editAnswer(target, [next.change], words) : next;
}
