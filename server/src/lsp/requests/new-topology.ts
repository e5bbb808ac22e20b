import { askWorkload, beginCluster } from '#core/generate';
import type { WizardAnswer } from '../../protocol/design';
import type { NewTopologyParams } from '../../protocol/requests';
import { languageOfAll, type Session } from '../session';

/** Answers `regionwise/newTopology` with the next question about a new cluster, or with the result of the answers. */
export function newTopology(session: Session, params: NewTopologyParams): WizardAnswer {
  const { answers, name, taken, design, plan: uri } = params;
  const options = {
    language: languageOfAll(session),
    ...(name === undefined ? {} : { name }),
    ...(taken === undefined ? {} : { taken }),
  };
  if (design !== true) return beginCluster(answers, options);
  const next = askWorkload(answers, { ...options, hasPlan: uri !== undefined });
  return 'wish' in next && uri !== undefined ? { wish: { ...next.wish, uri } } : next;
}
