import type { AnalysedFile } from '#core/workspace';

/** Returns true if a file has a YAML or JSON syntax error. */
export function fileHasSyntaxError({ parsed }: AnalysedFile): boolean {
  return parsed.problems.some(({ code }) => code === 'yaml/syntax' || code === 'json/syntax');
}
