import type { Position } from 'vscode-languageserver';
import { absolute, type Place } from '#core/base';
import { storeDoubts } from '#core/editor';
import { type Instance, isIn } from '#core/input';
import type { OpenDocument } from '../documents/document';
import { languageOf, type Session } from '../session';
import { plain } from './markdown';

/** On the host or a label of a store: what keeps PD from placing copies there; silent where nothing does. */
export function placeHover(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis, clusters } = session.documents.read(document);
  const offset = document.offsetAt(position);
  for (const cluster of clusters) {
    const store = cluster.instances.find(
      ({ role, ...instance }) =>
        (role === 'tikv' || role === 'tiflash') &&
        namesOf(instance).some((place) => isIn(place, document.path) && holds(place, offset)),
    );
    if (store === undefined) continue;
    const language = languageOf(session, document.uri);
    return storeDoubts(cluster, analysis.plans.get(cluster), store, language).map(plain);
  }
  return [];
}

/** The host, and the keys and values of the labels. */
function namesOf({ host, labels }: Pick<Instance, 'host' | 'labels'>): readonly Place[] {
  const places = labels.flatMap(({ keyAt, valueAt }) => [keyAt, valueAt]);
  return host?.at === undefined ? places : [host.at, ...places];
}

function holds(place: Place, offset: number): boolean {
  const { from, to } = absolute(place);
  return from <= offset && offset <= to;
}
