/** Helpers for handling a click on any button of the report. */

import { type FileChange, formatIn, joinList, type Language, render, type Template, tr } from '#core/base';
import type { Cluster } from '#core/input';
import type { ActionEdit, ReportActionAnswer } from '../../../protocol/report-action';
import type { DocumentAnalysis, OpenDocument } from '../../documents/document';
import { whyNotEditable } from '../../documents/editable';
import { ownChanges } from '../../documents/own-changes';
import { documentChangesOf } from '../../documents/workspace-edit';
import { messages as commonMessages } from '../../messages';
import { type ProgressRequest, withProgress } from '../../progress';
import type { Session } from '../../session';
import type { JobAnswerOf, JobName, JobParamsOf } from '../../work/jobs';
import { knownTextAt } from '../new-plan';

/** The document and the cluster that a button of the report acts on. */
export interface ActionTarget {
  readonly session: Session;
  readonly document: OpenDocument;
  /** The analysis of the document's current text. */
  readonly reading: DocumentAnalysis;
  /** Undefined if the files no longer have the cluster of the button. */
  readonly cluster: Cluster | undefined;
  readonly language: Language;
  /** The request's own progress token, if it has one, and its cancellation. */
  readonly request: Omit<ProgressRequest, 'title'>;
}

export const pageOutdatedText = tr(
  'The files have changed since this page was drawn, so nothing was edited. Try again on the new page.',
);

const messages = {
  cancelled: tr('Cancelled. No file was changed.'),
  created: tr('Created {files}.'),
  changed: tr('Changed {files}.'),
  refused: tr(
    '{files} could not be changed. Check that the file and its folder are writable, and try again.',
  ),
  notUndone: tr('{files} has been edited since. Use Undo in its editor.'),
  undo: tr('Undo'),
  open: tr('Open'),
};

/** Runs the slow part of a button on the worker, with a progress that the user can cancel. Returns a message if it has no answer. */
export function runForButton<W extends JobName>(
  { session, document, language, request }: ActionTarget,
  title: Template,
  job: W,
  params: JobParamsOf<W>,
): Promise<{ readonly answer: NonNullable<JobAnswerOf<W>> } | { readonly message: string }> {
  const format = formatIn(language);
  return withProgress(session, { ...request, title: format(title) }, async (token) => {
    // Another purpose keeps the click of a second button from cancelling this one.
    const answer = await session.jobRunner.run({
      job,
      params,
      document,
      token,
      purpose: JSON.stringify(request.params),
    });
    if (answer) return { answer };
    return { message: format(token.isCancellationRequested ? messages.cancelled : pageOutdatedText) };
  });
}

/**
 * Returns the response that asks the client to apply these changes. If a changed plan does not exist yet, it is
 * created. The option `done` overrides the success message, and `open` overrides the label of the Open button.
 */
export function editAnswer(
  { session, reading, cluster, language }: Pick<ActionTarget, 'session' | 'reading' | 'cluster' | 'language'>,
  wanted: readonly FileChange[],
  { done, open }: { readonly done?: Template; readonly open?: Template } = {},
): ReportActionAnswer {
  const format = formatIn(language);
  const changes = ownChanges(reading, wanted, cluster);
  const paths = changes.map(({ path }) => path);
  const refusal = whyNotEditable(reading.analysis, paths);
  if (refusal !== undefined) return { message: render(refusal, language) };
  const documentChanges = documentChangesOf(session, changes);
  // A file without a URI, such as the plan of an untitled document, cannot be edited. Ask the user to save first.
  if (documentChanges === undefined) return { message: format(commonMessages.saveWhole) };
  // Send the text of each closed file. A closed file has no version, so before the client applies the edit, it checks
  // that the file still has this text.
  const closedTexts = Object.fromEntries(
    paths.flatMap((path) => {
      const [uri, text] = [session.documents.uriAt(path), knownTextAt(session, path)];
      return uri === undefined || text === undefined || session.documents.get(uri) ? [] : [[uri, text]];
    }),
  );
  const fileNames = joinList(
    paths.map((path) => path.slice(path.lastIndexOf('/') + 1)),
    language,
  );
  const areAllFilesNew = paths.every((path) => knownTextAt(session, path) === undefined);
  return {
    edit: { documentChanges },
    closedTexts,
    words: editWords(
      fileNames,
      language,
      done ?? (areAllFilesNew ? messages.created : messages.changed),
      open,
    ),
  };
}

/** Returns the texts that the client shows after an edit of `files`. */
export function editWords(
  files: string,
  language: Language,
  done: Template,
  open: Template = messages.open,
): ActionEdit['words'] {
  const format = formatIn(language);
  return {
    done: format(done, { files }),
    refused: format(messages.refused, { files }),
    notUndone: format(messages.notUndone, { files }),
    undo: format(messages.undo),
    open: format(open),
  };
}
