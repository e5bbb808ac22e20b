import { tr } from '#core/base';
import { clusterId } from '#core/input';
import type { PurchaseRequestAction, ReportActionAnswer } from '../../../protocol/report-action';
import { readBoughtVersion } from '../../documents/deployed';
import { validateWhatIf } from '../what-if';
import { savedPage } from './keep';
import { type ActionTarget, runForButton } from './target';

const progress = tr('Writing the purchase request');

/** Answers the button that saves the purchase request as a page. */
export async function purchaseRequestAction(
  target: ActionTarget,
  action: PurchaseRequestAction,
): Promise<ReportActionAnswer> {
  const { session, document, reading, language } = target;
  const validated = validateWhatIf(reading, target.cluster, action.wanted ?? {}, language);
  if ('problem' in validated) return { message: validated.problem };
  const { cluster, wanted } = validated;
  const ran = await runForButton(target, progress, 'savedRequest', {
    path: cluster.path,
    language,
    cluster: clusterId(cluster),
    wanted,
    shown: action.shown ?? {},
    bought: await readBoughtVersion(session, document),
  });
  if ('message' in ran) return ran;
  const { answer } = ran;
  return 'html' in answer ? savedPage(cluster.path, 'request', answer.html) : { message: answer.problem };
}
