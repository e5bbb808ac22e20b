import { formatPatch, OMIT_HEADERS, type StructuredPatch, structuredPatch } from 'diff';
import { sanitizeLine } from '#core/base';

/** The search for the shortest diff takes quadratic time in the changed lines, so it stops at this many. */
const maxEditLength = 4000;

/** The change to a file as a unified diff that `git apply` and `patch -p1` take. */
export function unifiedDiff(path: string, before: string, after: string): string {
  if (before === after) return '';
  const patch =
    structuredPatch('', '', before, after, '', '', { context: 3, maxEditLength }) ?? wholeFile(before, after);
  return `--- ${named(`a/${path}`)}\n+++ ${named(`b/${path}`)}\n${formatPatch(patch, OMIT_HEADERS)}`;
}

/** Only the lines that go (`-`) and come (`+`), safe to print. */
export function changedLines(before: string, after: string): string[] {
  const patch =
    structuredPatch('', '', before, after, '', '', { context: 0, maxEditLength }) ?? wholeFile(before, after);
  return patch.hunks
    .flatMap(({ lines }) => lines)
    .filter((line) => /^[+-]/.test(line))
    .map((line) => sanitizeLine(line.trimEnd()));
}

/** One hunk that removes all old lines and adds all new ones. */
function wholeFile(before: string, after: string): StructuredPatch {
  const removal = structuredPatch('', '', before, '');
  const [removed] = removal.hunks;
  const [added] = structuredPatch('', '', '', after).hunks;
  const [oldLines, newLines] = [removed?.oldLines ?? 0, added?.newLines ?? 0];
  const lines = [removed, added].flatMap((hunk) => hunk?.lines ?? []);
  return { ...removal, hunks: [{ oldStart: 1, oldLines, newStart: 1, newLines, lines }] };
}

/** A path as git writes it: in quotes, with numbers for bytes, where it would not end with its line or not be seen. */
function named(path: string): string {
  if (sanitizeLine(path) === path && !/[\t"\\]/.test(path)) return path;
  const bytes = [...Buffer.from(path)].map((byte) =>
    byte > 0x1f && byte < 0x7f && byte !== 0x22 && byte !== 0x5c
      ? String.fromCharCode(byte)
      : `\\${byte.toString(8).padStart(3, '0')}`,
  );
  return `"${bytes.join('')}"`;
}
