import { beginCluster } from '#core/service/starter/begin';
import type { NewTopologyAnswer, NewTopologyParams } from '../protocol/requests';
import { languageOfAll, type Session } from './session';

/** `regionwise/newTopology`: the next question about a new cluster, or its files. */
export function newTopology(session: Session, params: NewTopologyParams): NewTopologyAnswer {
  const { answers, name, taken } = params;
  return beginCluster(answers, {
    language: languageOfAll(session),
    ...(name === undefined ? {} : { name }),
    ...(taken === undefined ? {} : { taken }),
  });
}
