import type { CancellationToken } from 'vscode-languageserver';
import { translate } from '#core/base';
import { platforms } from '#core/generate';
import type { DesignAnswer, DesignParams } from '../../protocol/design';
import { OpenDocument } from '../documents/document';
import { progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, type Session, sessionLanguage } from '../session';
import type { JobRequest } from '../work/job-runner';

/**
 * Answers `regionwise/design` with the designs for a plan, which is given either by its `uri` or as text. Returns
 * null if cancelled, or if the plan is not open.
 */
export async function answerDesign(
  session: Session,
  params: DesignParams,
  token: CancellationToken,
): Promise<DesignAnswer | null> {
  const { uri, plan: planText = '', inputs, onlyForm, partialResultToken } = params;
  const document = uri === undefined ? temporaryPlanDocument(session, planText) : session.documents.get(uri);
  if (document === undefined) return null;
  if (token.isCancellationRequested) return null;
  const language = uri === undefined ? sessionLanguage(session) : languageOf(session, uri);
  const jobParams = {
    path: document.path,
    language,
    platform: platforms.find((one) => one === params.platform),
    inputs: inputs && Object.fromEntries(Object.entries(inputs).map(([id, value]) => [id, String(value)])),
    onlyForm: onlyForm === true,
    wantsPartial: partialResultToken !== undefined,
  };
  const jobRequest: JobRequest<'design'> = {
    job: 'design',
    params: jobParams,
    document,
    // A new job cancels an older one with the same purpose. Each design page has its own token, so two pages do not
    // cancel each other's search.
    purpose: `${partialResultToken}`,
    onPartial: (value: unknown) =>
      void session.connection.sendNotification('$/progress', { token: partialResultToken, value }),
  };
  const answer = await withProgress(
    session,
    { title: translate(progressTexts.design, language), params, token },
    (jobToken, onProgress) => session.jobRunner.run({ ...jobRequest, token: jobToken, onProgress }),
  );
  return answer ?? null;
}

/** Wraps a plan's text in a temporary document and analyses it, because a job takes its files from a document's reading. */
function temporaryPlanDocument({ host }: Session, text: string): OpenDocument {
  const path = 'topology.plan.yaml';
  const document = new OpenDocument(`untitled:${path}`, path, 'yaml', 0, text, 0);
  document.reading([], { governed: new Map(), today: host.today() });
  return document;
}
