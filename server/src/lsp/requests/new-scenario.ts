import { sanitizeLine } from '#core/base';
import { hasOnlyComments } from '#core/editor';
import { type ScenarioDraft, scenarioDrafts } from '#core/generate';
import { isScenarioName, neighboursMost, unanswerable } from '#core/workspace';
import type { NewScenarioAnswer, ScenariosParams } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { languageOf, type Session } from '../session';

/** Answers `regionwise/newScenario` with drafts for a topology. For any other file, uses the topologies in its folder. */
export async function newScenario(session: Session, { uri }: ScenariosParams): Promise<NewScenarioAnswer> {
  const document = session.documents.get(uri);
  if (document === undefined || uri.startsWith('untitled:')) return { drafts: [] };
  const names = await session.folders.namesBeside(uri);
  const own = await draftsOf(session, document);
  const drafts = own.length > 0 ? own : await draftsBeside(session, uri, names);
  const fills = isScenarioName(document.path) && hasOnlyComments(document.getText());
  return {
    drafts: drafts.flatMap(({ name, title, text, file }) => {
      const target = fills ? uri : resolveUri(uri, freeName(name, names));
      return target === undefined ? [] : [{ label: title, detail: sanitizeLine(file), uri: target, text }];
    }),
  };
}

type Draft = ScenarioDraft & { readonly file: string };

async function draftsOf(session: Session, document: OpenDocument): Promise<Draft[]> {
  const { clusters, analysis, kind } = session.documents.read(document);
  // A scenario runs on the first whole cluster of the file that it names.
  const cluster = clusters.find(({ fragment }) => !fragment);
  if (cluster === undefined || kind === 'tiup-scale-out' || unanswerable(cluster, analysis) !== undefined)
    return [];
  const file = document.path.slice(document.path.lastIndexOf('/') + 1);
  return scenarioDrafts(cluster, file, languageOf(session, document.uri), analysis.plans.get(cluster)).map(
    (draft) => ({
      ...draft,
      file,
    }),
  );
}

async function draftsBeside(session: Session, uri: string, names: readonly string[]): Promise<Draft[]> {
  const candidates = names.filter((name) => /(?<!\.plan|\.scenario)\.ya?ml$/i.test(name)).sort();
  const drafts: Draft[] = [];
  for (const name of candidates.slice(0, neighboursMost)) {
    const other = resolveUri(uri, name);
    const found = other && (await session.documents.borrow(other, (document) => draftsOf(session, document)));
    if (found) drafts.push(...found);
  }
  return drafts;
}

/** Returns a scenario file name that is not in `taken`. */
export function freeName(stem: string, taken: readonly string[]): string {
  for (let number = 1; ; number += 1) {
    const name = `${stem}${number === 1 ? '' : `-${number}`}.scenario.yaml`;
    if (!taken.some((other) => other.toLowerCase() === name.toLowerCase())) return name;
  }
}
