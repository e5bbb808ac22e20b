import type { CancellationToken, Hover, HoverParams, Position } from 'vscode-languageserver';
import { sanitize } from '#core/base';
import type { OpenDocument } from '../documents/document';
import type { Session } from '../session';
import { findingHover } from './finding';
import { ownFileHover } from './own-file';
import { placeHover } from './placement';
import { policyHover } from './policy';
import { settingHover } from './setting';
import { sizingHover } from './sizing';
import { survivalHover } from './survival';
import { topologyHoverPart } from './topology';

/** A part of a hover: Markdown, or nothing to say here. */
type HoverPart = (
  session: Session,
  document: OpenDocument,
  position: Position,
  token: CancellationToken,
) => string[] | Promise<string[]>;

/** What may be said of a place, in the order in which it is shown. */
const parts: readonly HoverPart[] = [
  findingHover,
  settingHover,
  topologyHoverPart,
  sizingHover,
  survivalHover,
  placeHover,
  ownFileHover,
  policyHover,
];

/** `textDocument/hover`: why a finding matters, what a setting does, how a verdict comes about. */
export async function hover(
  session: Session,
  { textDocument, position }: HoverParams,
  token: CancellationToken,
): Promise<Hover | null> {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return null;
  const text = await Promise.all(parts.map((part) => part(session, document, position, token)));
  const value = sanitize(text.flat().join('\n\n---\n\n'));
  return value === '' ? null : { contents: { kind: 'markdown', value } };
}
