import type { DocumentLink, DocumentLinkParams } from 'vscode-languageserver';
import { asMap, asScalar, type Directive, find, type Place } from '#core/base';
import { resolvePath } from '#core/workspace';
import { toRange } from '../convert';
import { resolveUri } from '../documents/neighbours';
import type { Session } from '../session';

/**
 * Answers `textDocument/documentLink`. A scale-out file links to the topology that its comment
 * `# regionwise: base=FILE` names. A scenario links to its topology.
 */
export function documentLinks(session: Session, { textDocument }: DocumentLinkParams): DocumentLink[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined || document.uri.startsWith('untitled:')) return [];
  const { analysis, lines, kind } = session.documents.read(document);
  const file = analysis.files.find(({ path }) => path === document.path);
  if (file === undefined || kind === 'none') return [];
  const baseLinks = file.parsed.directives.flatMap((directive) =>
    directive.name === 'base' ? [{ at: valuePlace(directive), to: directive.value }] : [],
  );
  const topology = kind === 'scenario' ? find(asMap(file.parsed.documents[0]?.root), 'topology') : undefined;
  const topologyValue = asScalar(topology?.value);
  const links =
    topologyValue === undefined ? baseLinks : [...baseLinks, { at: topologyValue, to: topologyValue.text }];
  return links.flatMap(({ at, to }) => {
    const target = to === '' ? undefined : resolveUri(document.uri, to);
    if (target === undefined) return [];
    return [{ range: toRange(at, lines), target, tooltip: resolvePath(document.path, to) }];
  });
}

/** Returns the place of the value in a `# regionwise:` comment. The value is at the end of the comment. */
function valuePlace({ block, from, to, value }: Directive): Place {
  const valueOffset = block.text.slice(from, to).lastIndexOf(value);
  return valueOffset < 0
    ? { block, from, to }
    : { block, from: from + valueOffset, to: from + valueOffset + value.length };
}
