import { tr, translate } from '#core/base';
import { clusterId } from '#core/input';
import { remedyKinds } from '#core/model';
import type { PurchaseRequestAction, ReportActionAnswer } from '../../../protocol/report-action';
import { readBoughtVersion } from '../../documents/deployed';
import { validateWhatIf } from '../what-if';
import { type ActionTarget, runForButton } from './target';

const messages = {
  progress: tr('Writing the purchase request'),
  copied: tr('The purchase request is on the clipboard.'),
};

/** Answers the button that copies the purchase request. */
export async function purchaseRequestAction(
  target: ActionTarget,
  action: PurchaseRequestAction,
): Promise<ReportActionAnswer> {
  const { session, document, reading, language } = target;
  const validated = validateWhatIf(reading, target.cluster, {}, language);
  if ('problem' in validated) return { message: validated.problem };
  const ran = await runForButton(target, messages.progress, 'purchaseRequestText', {
    path: validated.cluster.path,
    language,
    cluster: clusterId(validated.cluster),
    remedy: remedyKinds.find((kind) => kind === action.remedy),
    bought: await readBoughtVersion(session, document),
  });
  return 'message' in ran ? ran : { copy: ran.answer, message: translate(messages.copied, language) };
}
