import type { AskAction, ReportActionAnswer } from '../../../protocol/report-action';
import { planFileOf } from '../new-plan';
import { nextPlanStep } from '../plan-questions';
import { editAnswer, outdated, type Target } from './target';

const words = {
  done: { en: 'Your answers are in {files}.', 'zh-cn': '已将回答写入 {files}。' },
  open: { en: 'Open the Plan', 'zh-cn': '打开规划文件' },
};

/** The next question for keys of the plan, or the edit that writes the answers. */
export function askAction(
  target: Target,
  { keys }: AskAction,
  answers: Readonly<Record<string, string>>,
): ReportActionAnswer {
  const { session, document, reading, cluster, language } = target;
  if (cluster === undefined) return { message: outdated[language] };
  const about = { ...reading, clusters: [cluster, ...reading.clusters] };
  const file = planFileOf(session, document, about);
  const next = nextPlanStep(file, about, { answers, keys, language });
  return 'change' in next ? editAnswer(target, [next.change], words) : next;
}
