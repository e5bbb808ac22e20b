import { tr } from '#core/base';
import { clusterId } from '#core/input';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import { readBoughtVersion } from '../../documents/deployed';
import { validateWhatIf } from '../what-if';
import { type ActionTarget, runForButton } from './target';

const progress = tr('Writing the alert rules');

/** Answers the button that opens the alert rules. */
export async function alertsAction(target: ActionTarget): Promise<ReportActionAnswer> {
  const { session, document, reading, language } = target;
  const validated = validateWhatIf(reading, target.cluster, {}, language);
  if ('problem' in validated) return { message: validated.problem };
  const { cluster } = validated;
  const ran = await runForButton(target, progress, 'alertRules', {
    path: cluster.path,
    language,
    cluster: clusterId(cluster),
    bought: await readBoughtVersion(session, document),
  });
  return 'message' in ran ? ran : ran.answer;
}
