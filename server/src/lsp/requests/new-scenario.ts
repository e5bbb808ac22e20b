import { sanitizeLine } from '#core/base';
import { hasOnlyComments } from '#core/editor';
import { type ScenarioDraft, scenarioDrafts } from '#core/generate';
import { isScenarioName, maxRelatedFiles, openIn } from '#core/workspace';
import type { NewScenarioAnswer, ScenariosParams } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { languageOf, type Session } from '../session';

/** Answers `regionwise/newScenario` with drafts for a topology. For any other file, uses the topologies in its folder. */
export async function newScenario(session: Session, { uri }: ScenariosParams): Promise<NewScenarioAnswer> {
  const document = session.documents.get(uri);
  if (document === undefined || uri.startsWith('untitled:')) return { drafts: [] };
  const namesInFolder = await session.folderListings.fileNamesBeside(uri);
  const documentDrafts = await draftsOf(session, document);
  const drafts = documentDrafts.length > 0 ? documentDrafts : await draftsBeside(session, uri, namesInFolder);
  const isEmptyScenarioFile = isScenarioName(document.path) && hasOnlyComments(document.getText());
  return {
    drafts: drafts.flatMap(({ name, title, text, file }) => {
      const targetUri = isEmptyScenarioFile ? uri : resolveUri(uri, freeScenarioName(name, namesInFolder));
      return targetUri === undefined
        ? []
        : [{ label: title, detail: sanitizeLine(file), uri: targetUri, text }];
    }),
  };
}

/** A proposed scenario. `file` is the file name of the topology that it runs on. */
type Draft = ScenarioDraft & { readonly file: string };

async function draftsOf(session: Session, document: OpenDocument): Promise<Draft[]> {
  const { clusters, analysis, kind } = session.documents.read(document);
  // A scenario runs on the first whole cluster of the file that it names.
  const cluster = clusters.find(({ fragment }) => !fragment);
  if (cluster === undefined || kind === 'tiup-scale-out' || !openIn(analysis, cluster).ok) return [];
  const file = document.path.slice(document.path.lastIndexOf('/') + 1);
  return scenarioDrafts(cluster, file, languageOf(session, document.uri), analysis.plans.get(cluster)).map(
    (draft) => ({
      ...draft,
      file,
    }),
  );
}

/** Returns the drafts for all topologies in the folder of `uri`. */
async function draftsBeside(
  session: Session,
  uri: string,
  namesInFolder: readonly string[],
): Promise<Draft[]> {
  const candidates = namesInFolder.filter((name) => /(?<!\.plan|\.scenario)\.ya?ml$/i.test(name)).sort();
  const drafts: Draft[] = [];
  for (const name of candidates.slice(0, maxRelatedFiles)) {
    const candidateUri = resolveUri(uri, name);
    const fileDrafts =
      candidateUri &&
      (await session.documents.withDocument(candidateUri, (document) => draftsOf(session, document)));
    if (fileDrafts) drafts.push(...fileDrafts);
  }
  return drafts;
}

/** Returns a scenario file name that is not in `takenNames`. */
export function freeScenarioName(stem: string, takenNames: readonly string[]): string {
  for (let number = 1; ; number += 1) {
    const name = `${stem}${number === 1 ? '' : `-${number}`}.scenario.yaml`;
    if (!takenNames.some((other) => other.toLowerCase() === name.toLowerCase())) return name;
  }
}
