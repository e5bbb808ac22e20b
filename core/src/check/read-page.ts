/**
 * Reads the Markdown page that documents a rule. The pages are in `docs/rules`, and CONTRIBUTING.md describes their
 * form.
 */
import type { Described } from '../base/findings/described';

export interface RuleExample {
  /** The name of the main file, which has a wrong and a right version. */
  readonly path: string;
  /** The whole text of the main file with the fault. `good` is the text without the fault. */
  readonly bad: string;
  readonly good: string;
  /** The texts of the other files, such as a plan, by name. Both versions of the main file share them. */
  readonly beside: Readonly<Record<string, string>>;
}

export interface RulePage extends Described {
  /** What happens if the fault stays, as Markdown. The first paragraph can stand alone. */
  readonly why: string;
  readonly example: RuleExample;
  /** A command or a SQL statement that shows the fault on a running cluster. */
  readonly liveCheck: CodeBlock | undefined;
  /** The documents, source files or threads that the rule is based on. */
  readonly sources: readonly string[];
}

interface CodeBlock {
  /** The file name on the line before the block, if there is one. */
  readonly path: string | undefined;
  readonly language: string;
  readonly text: string;
}

/** Parses the page of a rule. Only `why` is read from the translated page; the rest comes from the English page. */
export function readPage(
  { code, severity, title }: Described,
  english: string,
  translated = english,
): RulePage {
  const [bad, ...otherBlocks] = blocksOf(section(english, 'Wrong'));
  const [good] = blocksOf(section(english, 'Right'));
  const [introduction = ''] = translated.split('\n## ', 1);
  return {
    code,
    severity,
    title,
    // The first two paragraphs only repeat the title, the code and the severity, so they are skipped.
    why: introduction.trimEnd().split('\n\n').slice(2).join('\n\n'),
    example: {
      path: bad?.path ?? 'topology.yaml',
      bad: bad?.text ?? '',
      good: good?.text ?? '',
      beside: Object.fromEntries(otherBlocks.map(({ path = '', text }) => [path, text])),
    },
    liveCheck: blocksOf(section(english, 'On a running cluster'))[0],
    sources: section(english, 'Sources').match(/(?<=^- ).+/gm) ?? [],
  };
}

/** Returns the section with this `##` heading, or an empty text if the page has none. */
function section(page: string, heading: string): string {
  return page.split('\n## ').find((part) => part.startsWith(`${heading}\n`)) ?? '';
}

/** Returns the fenced code blocks of a Markdown text. */
function blocksOf(markdown: string): CodeBlock[] {
  const blocks = markdown.matchAll(/^(?:`([^`\n]+)`:\n\n)?```(\w+)\n(.*?)^```$/gms);
  return [...blocks].map(([, path, language = '', text = '']) => ({ path, language, text }));
}
