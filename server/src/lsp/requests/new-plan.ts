/** This module locates the plan file of a document's cluster, and drafts one if it is missing. */

import { planDraft } from '#core/generate';
import { type Cluster, filesOf, savedPath, withPlanKey } from '#core/input';
import { borrowedPlanPath, isAnswerable, planPath } from '#core/workspace';
import type { NewPlanAnswer, NewPlanParams } from '../../protocol/requests';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { languageOf, type Session } from '../session';

/**
 * Answers `regionwise/newPlan` with the URI of the cluster's plan, and with a draft text if the plan does not exist.
 * If `key` is given, `focus` has the plan's text with that key, and the offset at which to type its value.
 */
export function newPlan(session: Session, { uri, key }: NewPlanParams): NewPlanAnswer | null {
  const document = session.documents.get(uri);
  if (document === undefined) return null;
  const file = planFileOf(session, document, session.documents.read(document));
  if (file === undefined) return null;
  const { cluster, uri: planFileUri, text: existingText, baseText } = file;
  const text = existingText ?? baseText ?? planDraft(cluster, languageOf(session, uri));
  const focus = typeof key === 'string' ? withPlanKey(text, key) : undefined;
  return {
    uri: planFileUri,
    ...(existingText === undefined ? { text } : {}),
    ...(focus === undefined ? {} : { focus }),
  };
}

/**
 * Returns a document's cluster and its plan file. `text` is undefined if the plan does not exist yet. An overlay may have
 * its base's until then, and `baseText` is what its own must begin as.
 */
export function planFileOf(session: Session, document: OpenDocument, reading: DocumentAnalysis) {
  const cluster = firstPlannableCluster(reading);
  if (cluster === undefined) return undefined;
  // Prefer the path of the plan that the analysis found. If several manifests describe the cluster, it may be beside
  // any of them.
  const plan = reading.analysis.plans.get(cluster);
  const topology = filesOf(cluster).map(savedPath).includes(document.path)
    ? document.path
    : savedPath(cluster.path);
  const borrowed = borrowedPlanPath({ cluster, plan });
  const path = borrowed ? planPath(cluster.path) : (plan?.path ?? planPath(topology));
  const uri =
    session.documents.uriAt(path) ??
    planUriAt(session, path) ??
    (cluster.overlay && uriBeside(session, path));
  const baseText = borrowed && knownTextAt(session, borrowed)?.replace(/^\ufeff/, '');
  return uri === undefined
    ? undefined
    : { cluster, plan, topology, path, uri, text: knownTextAt(session, path), baseText };
}

export type NewPlanFile = NonNullable<ReturnType<typeof planFileOf>>;

/** Returns the URI for a new plan at `path`, beside its topology. */
export function planUriAt({ documents, relatedFiles }: Session, path: string): string | undefined {
  const topology = [...documents.all(), ...relatedFiles.all()].find((file) => planPath(file.path) === path);
  return topology && planUri(topology);
}

/** Returns the URI for another new file at `path`, in or below the folder of a file that the session knows. */
export function uriBeside({ documents, relatedFiles }: Session, path: string): string | undefined {
  const folderOf = (file: string) => file.slice(0, file.lastIndexOf('/') + 1);
  const [nearest] = [...documents.all(), ...relatedFiles.all()]
    .filter((file) => !file.uri.startsWith('untitled:') && path.startsWith(folderOf(file.path)))
    .sort((a, b) => folderOf(b.path).length - folderOf(a.path).length);
  return nearest && resolveUri(nearest.uri, path.slice(folderOf(nearest.path).length));
}

/** Returns the first cluster that can have a plan: one that is whole and can be modelled, unlike an unfilled template. */
function firstPlannableCluster({ analysis, clusters }: DocumentAnalysis): Cluster | undefined {
  return clusters.find((cluster) => isAnswerable(cluster, analysis));
}

/** Returns the URI of a topology's plan, or undefined for an untitled document. */
function planUri({ uri, path }: Pick<OpenDocument, 'uri' | 'path'>): string | undefined {
  if (uri.startsWith('untitled:')) return undefined;
  return resolveUri(uri, planPath(path.split('/').at(-1) ?? path));
}

/** Returns the text of an open document or a related file, or undefined if there is no such file. */
export function knownTextAt({ documents }: Session, path: string): string | undefined {
  return documents.knownAt(path)?.getText();
}
