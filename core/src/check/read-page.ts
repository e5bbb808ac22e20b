/** Reads the Markdown page of a code. The pages are in `docs/rules`, and CONTRIBUTING.md describes their form. */
import type { Described } from '../base/findings/described';

export interface Example {
  /** The name of the file that is wrong or right. */
  readonly path: string;
  /** The whole file with the fault, and without it. */
  readonly bad: string;
  readonly good: string;
  /** Other files by their names, such as a plan. They are the same for both. */
  readonly beside: Readonly<Record<string, string>>;
}

export interface RulePage extends Described {
  /** What happens if the fault stays, as Markdown. The first paragraph can stand alone. */
  readonly why: string;
  readonly example: Example;
  /** A command or a statement that shows the fault on a running cluster. */
  readonly liveCheck: CodeBlock | undefined;
  /** Where the fact is written: a document, a source file or a thread. */
  readonly sources: readonly string[];
}

interface CodeBlock {
  /** The file that the line before the block names. */
  readonly path: string | undefined;
  readonly language: string;
  readonly text: string;
}

/** Returns what the page of a code says. A translated page gives only the reason; the rest comes from the English one. */
export function readPage(
  { code, severity, title }: Described,
  english: string,
  translated = english,
): RulePage {
  const [bad, ...beside] = blocksOf(section(english, 'Wrong'));
  const [good] = blocksOf(section(english, 'Right'));
  const [introduction = ''] = translated.split('\n## ', 1);
  return {
    code,
    severity,
    title,
    // The first two paragraphs repeat the title, the code and the severity.
    why: introduction.trimEnd().split('\n\n').slice(2).join('\n\n'),
    example: {
      path: bad?.path ?? 'topology.yaml',
      bad: bad?.text ?? '',
      good: good?.text ?? '',
      beside: Object.fromEntries(beside.map(({ path = '', text }) => [path, text])),
    },
    liveCheck: blocksOf(section(english, 'On a running cluster'))[0],
    sources: section(english, 'Sources').match(/(?<=^- ).+/gm) ?? [],
  };
}

/** Returns the text below a heading of the second level, or an empty text if the page has no such heading. */
function section(page: string, heading: string): string {
  return page.split('\n## ').find((part) => part.startsWith(`${heading}\n`)) ?? '';
}

function blocksOf(markdown: string): CodeBlock[] {
  const blocks = markdown.matchAll(/^(?:`([^`\n]+)`:\n\n)?```(\w+)\n(.*?)^```$/gms);
  return [...blocks].map(([, path, language = '', text = '']) => ({ path, language, text }));
}
