import type { CancellationToken, Position } from 'vscode-languageserver';
import { type Language, sizedRoles } from '#core/base';
import { sectionFigures } from '#core/editor';
import { derivationLines } from '#core/engines';
import { isIn } from '#core/input';
import type { Figure } from '#core/model';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { answerAtRest } from '../idle-answer';
import { sizeSections } from '../lenses/sizing';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { plain } from './markdown';

/** Steps from a figure to what it is made of; more would not be read in a hover. */
const depthMost = 3;

/** On the line of a section: the summary of the sizing, and how the figures of this section are calculated. */
export async function sizingHover(
  session: Session,
  document: OpenDocument,
  { line }: Position,
  token: CancellationToken,
): Promise<string[]> {
  const { analysis, clusters, lines } = session.documents.read(document);
  const language = languageOf(session, document.uri);
  for (const [index, cluster] of clusters.entries()) {
    const isHere = cluster.sections.some(
      ({ key }) => isIn(key, document.path) && toRange(key, lines).start.line === line,
    );
    if (!isHere) continue;
    const sections = sizeSections(analysis, cluster, document.path, language);
    const here = sections.find(({ section }) => toRange(section.key, lines).start.line === line);
    const role = sizedRoles.find((sized) => sized === here?.section.role);
    if (here === undefined || role === undefined) continue;
    const figures = sectionFigures(cluster, analysis.plans.get(cluster), role, language);
    const answer = await answerAtRest(
      session,
      document,
      'plan',
      { question: 'needs', cluster: index },
      token,
    );
    const summary = answer?.markdown ?? `**${plain(here.titles[0] ?? '')}**`;
    const trees = figures.map((figure) => tree(figure, language));
    return [
      [summary, ...(trees.length > 0 ? [`**${messages.calculated[language]}**`] : []), ...trees].join('\n\n'),
    ];
  }
  return [];
}

/** A list of lists. */
function tree({ derivation }: Figure, language: Language): string {
  return derivationLines(derivation, language, undefined, depthMost)
    .map((text) =>
      text.replace(/^( *)(.*)$/, (_, indent: string, text: string) => `${indent}- ${plain(text)}`),
    )
    .join('\n');
}
