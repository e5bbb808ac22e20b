import type { Position } from 'vscode-languageserver';
import { type Described, type Language, translate } from '#core/base';
import { findDocumentedRule } from '#core/rules';
import { rulePageOf } from '../../rule-pages/page-of';
import type { Client } from '../client';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { rulePageUrlOf } from '../rule-page';
import { languageOf, type Session } from '../session';

/** Returns the explanation of each finding under the cursor. The editor already shows the messages. */
export function findingHover(session: Session, document: OpenDocument, position: Position): string[] {
  const { findings, lines } = session.documents.read(document);
  const cursor = { start: position, end: position };
  const findingsAtCursor = findings.filter((finding) => touches(toRange(finding.at, lines), cursor));
  const language = languageOf(session, document.uri);
  return [...new Set(findingsAtCursor.map(({ code }) => code))].flatMap((code) => {
    const rule = findDocumentedRule(code);
    return rule === undefined ? [] : [ruleSummary(rule, session.client, language)];
  });
}

/** Returns a rule's title, the first paragraph of its explanation, its sources, and a link to the full page. */
function ruleSummary(rule: Described, client: Client, language: Language): string {
  const page = rulePageOf(rule, language);
  const title = `**${translate(rule.title, language)}** · \`${rule.code}\``;
  const sources = page.sources.map((source) => `${translate(messages.source, language)}: ${source}`);
  const [label, url] = [translate(messages.ruleLink, language), rulePageUrlOf(rule.code, client)];
  const link = url === undefined ? `${label}: \`regionwise explain ${rule.code}\`` : `[${label}](${url})`;
  const [firstParagraph = ''] = page.why.split('\n\n');
  return [title, firstParagraph, sources.join('  \n'), link].join('\n\n');
}
