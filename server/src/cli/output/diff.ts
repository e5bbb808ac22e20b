/** This module shows the fixes of a file as a diff, without revealing secrets such as passwords. */

import { formatPatch, OMIT_HEADERS, type StructuredPatch, structuredPatch } from 'diff';
import { coveredText, sanitizeLine } from '#core/base';

/** The search for the shortest diff takes quadratic time in the changed lines, so it stops at this many. */
const maxEditLength = 4000;

/**
 * Returns the change to a file as a unified diff for `git apply` or `patch -p1`. If the diff would show a secret, it
 * uses fewer context lines. If the secret still shows, it is masked, and the diff can no longer be applied.
 */
export function unifiedDiff(path: string, before: string, after: string): string {
  if (before === after) return '';
  const exactAndMaskedDiff = (contextLines: number) => {
    const patch = patchOf(before, after, contextLines);
    return [patch, withSecretsMasked(patch, path, before, after)].map((one) =>
      formatPatch(one, OMIT_HEADERS),
    );
  };
  let [exactDiff, maskedDiff] = exactAndMaskedDiff(3);
  for (let contextLines = 2; contextLines > 0 && maskedDiff !== exactDiff; contextLines--)
    [exactDiff, maskedDiff] = exactAndMaskedDiff(contextLines);
  return `--- ${quoteGitPath(`a/${path}`)}\n+++ ${quoteGitPath(`b/${path}`)}\n${maskedDiff}`;
}

function patchOf(before: string, after: string, contextLines: number): StructuredPatch {
  return (
    structuredPatch('', '', before, after, '', '', { context: contextLines, maxEditLength }) ??
    wholeFilePatch(before, after)
  );
}

/** Returns the patch with the secrets in its lines masked. */
function withSecretsMasked(
  patch: StructuredPatch,
  path: string,
  before: string,
  after: string,
): StructuredPatch {
  const [maskedOldLines = [], maskedNewLines = []] = [before, after].map((text) =>
    coveredText(path, text).split('\n'),
  );
  const hunks = patch.hunks.map((hunk) => {
    let [oldIndex, newIndex] = [hunk.oldStart - 1, hunk.newStart - 1];
    const lines = hunk.lines.map((line) => {
      if (line.startsWith('-')) return `-${maskedOldLines[oldIndex++]}`;
      if (line.startsWith('+')) return `+${maskedNewLines[newIndex++]}`;
      if (!line.startsWith(' ')) return line;
      // A syntax fix can change whether an unchanged line is recognised as a secret, so use whichever version of the
      // line is masked.
      const [oldVersion, newVersion] = [` ${maskedOldLines[oldIndex++]}`, ` ${maskedNewLines[newIndex++]}`];
      return newVersion === line ? oldVersion : newVersion;
    });
    return { ...hunk, lines };
  });
  return { ...patch, hunks };
}

/** Returns only the removed (`-`) and added (`+`) lines, made safe to print. */
export function changedLines(path: string, before: string, after: string): string[] {
  return withSecretsMasked(patchOf(before, after, 0), path, before, after)
    .hunks.flatMap(({ lines }) => lines)
    .filter((line) => /^[+-]/.test(line))
    .map((line) => sanitizeLine(line.trimEnd()));
}

/** Returns a patch with one hunk that removes all old lines and adds all new lines. */
function wholeFilePatch(before: string, after: string): StructuredPatch {
  const removal = structuredPatch('', '', before, '');
  const [removed] = removal.hunks;
  const [added] = structuredPatch('', '', '', after).hunks;
  const [oldLines, newLines] = [removed?.oldLines ?? 0, added?.newLines ?? 0];
  const lines = [removed, added].flatMap((hunk) => hunk?.lines ?? []);
  return { ...removal, hunks: [{ oldStart: 1, oldLines, newStart: 1, newLines, lines }] };
}

/** Quotes a path as git does, with octal escapes, if it has control characters, quotes or backslashes. */
function quoteGitPath(path: string): string {
  if (sanitizeLine(path) === path && !/[\t"\\]/.test(path)) return path;
  const bytes = [...Buffer.from(path)].map((byte) =>
    byte > 0x1f && byte < 0x7f && byte !== 0x22 && byte !== 0x5c
      ? String.fromCharCode(byte)
      : `\\${byte.toString(8).padStart(3, '0')}`,
  );
  return `"${bytes.join('')}"`;
}
