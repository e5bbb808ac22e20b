import type { CancellationToken } from 'vscode-languageserver';
import { translate } from '#core/base';
import { platforms } from '#core/generate';
import type { DesignAnswer, DesignParams } from '../../protocol/design';
import { OpenDocument } from '../documents/document';
import { progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, languageOfAll, type Session } from '../session';

/** Answers `regionwise/design` with the designs for a plan. Returns null if cancelled, or if the plan is not open. */
export async function design(
  session: Session,
  params: DesignParams,
  token: CancellationToken,
): Promise<DesignAnswer | null> {
  const { uri, plan = '', inputs, onlyForm, partialResultToken } = params;
  const document = uri === undefined ? unsaved(session, plan) : session.documents.get(uri);
  if (document === undefined) return null;
  if (token.isCancellationRequested) return null;
  const language = uri === undefined ? languageOfAll(session) : languageOf(session, uri);
  const asked = {
    path: document.path,
    language,
    platform: platforms.find((one) => one === params.platform),
    inputs: inputs && Object.fromEntries(Object.entries(inputs).map(([id, value]) => [id, String(value)])),
    onlyForm: onlyForm === true,
    wantsPartial: partialResultToken !== undefined,
  };
  const order = {
    work: 'design',
    asked,
    document,
    // A distinct purpose keeps two design pages from cancelling each other's search.
    purpose: `${partialResultToken}`,
    onPartial: (value: unknown) =>
      void session.connection.sendNotification('$/progress', { token: partialResultToken, value }),
  } as const;
  const answer = await withProgress(
    session,
    { title: translate(progressTexts.design, language), params, token },
    (stop, onShare) => session.longWork.do({ ...order, token: stop, onShare }),
  );
  return answer ?? null;
}

/** Wraps a plan's text in a temporary document without companion files, because the worker needs a document. */
function unsaved({ host }: Session, text: string): OpenDocument {
  const path = 'topology.plan.yaml';
  const document = new OpenDocument(`untitled:${path}`, path, 'yaml', 0, text, 0);
  document.reading([], { governed: new Map(), today: host.today() });
  return document;
}
