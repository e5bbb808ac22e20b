import { askWorkload, beginCluster } from '#core/generate';
import type { WizardAnswer } from '../../protocol/design';
import type { NewTopologyParams } from '../../protocol/requests';
import { type Session, sessionLanguage } from '../session';

/**
 * Answers `regionwise/newTopology` with the next question about a new cluster. After the last question, returns the
 * cluster's files. If `params.design` is set, the questions are about the workload, and the result may be a `wish`: the
 * parameters of a design search.
 */
export function newTopology(session: Session, params: NewTopologyParams): WizardAnswer {
  const { answers, name, taken: takenFileNames, design, plan: planUri } = params;
  const options = {
    language: sessionLanguage(session),
    ...(name === undefined ? {} : { name }),
    ...(takenFileNames === undefined ? {} : { taken: takenFileNames }),
  };
  if (design !== true) return beginCluster(answers, options);
  const step = askWorkload(answers, { ...options, hasPlan: planUri !== undefined });
  return 'wish' in step && planUri !== undefined ? { wish: { ...step.wish, uri: planUri } } : step;
}
