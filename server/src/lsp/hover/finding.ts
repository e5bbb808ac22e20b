/** Builds the hover of a finding: what it costs here, and what to do. The editor shows the message above it. */

import type { Position } from 'vscode-languageserver';
import { type Finding, formatIn, render, tr } from '#core/base';
import { heightPxOf } from '#core/editor';
import { shortened } from '#core/model';
import { findDocumentedRule } from '#core/rules';
import { applyFixCommand, commands } from '../../protocol/requests';
import { commandUri } from '../command-links';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { unresolvedFix } from '../methods/code-action';
import { failureArguments, showWhatFails } from '../methods/failure-action';
import { rulePageUrlOf } from '../rule-page';
import { languageOf, type Session } from '../session';
import { type KnownCost, knownCost, worstFirst } from './finding-costs';
import { asLiteralMarkdown } from './markdown';

const messages = {
  fixIt: tr('Fix it'),
  fix: tr('Quick fix: {title}'),
  about: tr('About this rule'),
  aboutCode: tr('About {code}'),
};

/** Each finding takes up to two lines. */
const maxFindings = 2;

/** The most columns of a fix's title that a link shows. */
const maxTitleColumns = 90;

/** The height of VS Code's row with *View Problem* and *Quick Fix*. */
const actionRowPx = 24;

/** Returns the findings under the cursor, the worst first. */
export function findingsAt(session: Session, document: OpenDocument, position: Position): Finding[] {
  const { findings, lines } = session.documents.read(document);
  return worstFirst(
    findings.filter(({ at }) => touches(toRange(at, lines), { start: position, end: position })),
  );
}

/** Returns true if a finding leaves room for the cluster's figures: it is only a note, or those figures explain it. */
export function sharesHover(finding: Finding): boolean {
  return isNote(finding) || /^(?:plan|resources|policies|state)\//.test(finding.code);
}

/** Returns true if a finding is neither a warning nor an error. */
export function isNote({ severity }: Finding): boolean {
  return severity === 'information' || severity === 'hint';
}

/** Returns the height that the editor needs in the same hover for the messages of these findings. */
export function messagesHeightPx(
  session: Session,
  { uri }: OpenDocument,
  findings: readonly Finding[],
): number {
  const language = languageOf(session, uri);
  const texts = findings.flatMap(({ message, code, related }) => [
    `${render(message, language)} regionwise(${code})`,
    ...related.map((place) => render(place.message, language)),
  ]);
  return texts.length === 0 ? 0 : heightPxOf(texts.join('\n\n')) + actionRowPx;
}

/** Returns a paragraph for each of the first findings, with one finding of each rule. */
export function findingHover(
  session: Session,
  document: OpenDocument,
  findings: readonly Finding[],
): string[] {
  const shown = findings
    .filter((finding) => findings.find(({ code }) => code === finding.code) === finding)
    .slice(0, maxFindings);
  const costs = shown.map((finding) => knownCost(session, document, finding));
  return shown.map((finding, index) => {
    const cost = costs[index];
    const isRepeated = index > 0 && cost?.markdown === costs[0]?.markdown;
    const isSameFailure = index > 0 && cost?.fail === costs[0]?.fail;
    const actions = [
      ...actionsOf(session, document, finding, cost, !isSameFailure),
      ...rulePointer(session, document, finding, shown.length > 1),
    ];
    return [!isRepeated && cost?.markdown, actions.join(' · ')].filter(Boolean).join('  \n');
  });
}

/** Returns the links to the fix and to the failure. A client that cannot follow them gets only the name of the fix. */
function actionsOf(
  session: Session,
  document: OpenDocument,
  finding: Finding,
  cost: KnownCost,
  linksFailure: boolean,
): string[] {
  const format = formatIn(languageOf(session, document.uri));
  const fix = finding.fixes[cost?.fixIndex ?? 0];
  const action = fix && unresolvedFix(session, document, { finding, fix });
  const title = asLiteralMarkdown(shortened(action?.title ?? '', maxTitleColumns));
  if (!session.client.followsCommandLinks) return action ? [format(messages.fix, { title })] : [];
  const failure =
    linksFailure &&
    cost?.fail &&
    commandUri(commands.simulateFailure, ...failureArguments(document.uri, cost.fail, cost.cluster));
  // A fix that needs the user's judgement says what it does.
  const label = fix?.safe ? format(messages.fixIt) : title;
  return [
    ...(action ? [`[${label}](${commandUri(applyFixCommand, action)})`] : []),
    ...(failure ? [`[${format(showWhatFails)}](${failure})`] : []),
  ];
}

/** Returns the link to the rule's page, or else the command that prints it if the user has the command line. */
function rulePointer(
  session: Session,
  { uri }: OpenDocument,
  { code }: Finding,
  namesCode: boolean,
): string[] {
  if (findDocumentedRule(code) === undefined) return [];
  const url = rulePageUrlOf(code, session.client);
  if (url === undefined) return session.client.runsCommands ? [] : [`\`regionwise explain ${code}\``];
  const label = formatIn(languageOf(session, uri))(namesCode ? messages.aboutCode : messages.about, { code });
  return [`[${label}](${url})`];
}
