/** Builds the lens of a base, which names its overlays with their marks. */

import type { CancellationToken, Command } from 'vscode-languageserver';
import { formatIn, punctuation, tr } from '#core/base';
import { statusMarks } from '#core/model';
import { commands } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { answerWhenIdle } from '../idle-answer';
import { languageOf, type Session } from '../session';
import { fitTitle } from './lens-line';

const messages = { base: tr('Base of {overlays}'), part: tr('Used by {overlays}') };

/** Returns the lens's command, which opens the report of the worst overlay. `room` is its width in columns. */
export async function overlaysCommand(
  session: Session,
  document: OpenDocument,
  { cluster, room }: { readonly cluster: number; readonly room: number },
  token: CancellationToken,
): Promise<Command | undefined> {
  const overlays = (await answerWhenIdle(session, document, 'overlayVerdicts', { cluster }, token)) ?? [];
  const [worst] = overlays;
  if (worst === undefined) return undefined;
  const language = languageOf(session, document.uri);
  const { comma } = punctuation(language);
  const template = session.documents.read(document).clusters.length > 0 ? messages.base : messages.part;
  const named = overlays.map(({ name, status }) => `${statusMarks[status]} ${name}`);
  const lists = named.map((_, dropped) =>
    [...named.slice(0, named.length - dropped), ...(dropped > 0 ? [`+${dropped}`] : [])].join(comma),
  );
  const titles = [...lists, `${statusMarks[worst.status]} …`].map((list) =>
    formatIn(language)(template, { overlays: list }),
  );
  const tooltip = overlays.map(({ name, headline }) => `${name}: ${headline}`).join('\n');
  const target = [session.documents.uriAt(worst.path), worst.place];
  return { title: fitTitle(titles, room), command: commands.showReport, arguments: target, ...{ tooltip } };
}
