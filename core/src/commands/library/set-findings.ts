/** Moves the findings of `check --set` from the edited copies of the plan files back to the user's own lines. */

import { parseFile } from '../../base/text/parse';
import { LineIndex, type TextRange } from '../../base/text/tree/lines';
import type { Place, YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { find } from '../../base/text/tree/walk';
import type { CheckResult } from '../../model/results/check-result';
import type { InputFile } from '../../workspace/files';
import { textIn } from '../../workspace/proposal/proposal';

/** Returns the result with positions in `own`. It has no fixes for an edited file, because they would not fit the user's. */
export function inOwnFiles(
  result: CheckResult,
  own: readonly InputFile[],
  edited: readonly InputFile[],
): CheckResult {
  if (own === edited) return result;
  const movers = new Map(
    edited
      .filter((file) => !own.includes(file))
      .map((file) => [file.path, rangeMover(file, textIn(own, file.path))]),
  );
  const moved = (path: string, range: TextRange) => movers.get(path)?.(range) ?? range;
  const files = result.files
    .filter(({ path, findings }) => findings.length > 0 || own.some((file) => file.path === path))
    .map((file) => ({
      ...file,
      findings: file.findings.map((finding) => ({
        ...finding,
        range: moved(file.path, finding.range),
        related: finding.related.map((one) => ({ ...one, range: moved(one.path, one.range) })),
        fixes: finding.fixes.filter(({ edits }) => edits.every(({ path }) => !movers.has(path))),
      })),
    }));
  return { ...result, files, summary: { ...result.summary, files: files.length } };
}

function rangeMover({ path, text }: InputFile, ownText: string): (range: TextRange) => TextRange {
  const [root, ownRoot] = [text, ownText].map((one) => parseFile(path, one).documents[0]?.root);
  const [lines, ownLines] = [new LineIndex(text), new LineIndex(ownText)];
  return ({ start }) => {
    const place = samePlace(root, ownRoot, lines.offset(start));
    const { from, to } = place ? absolute(place) : { from: 0, to: 0 };
    return ownLines.range(from, to);
  };
}

/** Returns the key or value of `own` that `node` has at an offset. For what only `--set` gave, it is the nearest key above. */
function samePlace(node: YamlNode | undefined, own: YamlNode | undefined, offset: number): Place | undefined {
  const startsBefore = (place: Place) => absolute(place).from <= offset;
  if (node?.kind === 'scalar' && own?.kind === 'scalar')
    return startsBefore(node) && node.text === own.text ? own : undefined;
  if (node?.kind === 'sequence' && own?.kind === 'sequence') {
    const index = node.items.findLastIndex(startsBefore);
    return samePlace(node.items[index], own.items[index], offset);
  }
  if (node?.kind !== 'map' || own?.kind !== 'map') return undefined;
  const pair = node.pairs.findLast(({ key }) => startsBefore(key));
  const ownPair = pair && find(own, pair.key.text);
  return samePlace(pair?.value, ownPair?.value, offset) ?? ownPair?.key;
}
