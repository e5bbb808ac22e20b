/** Corrects a component of a TidbCluster that has its requests and limits under `resources`, as a Pod does. */

import type { Fix } from '../../../../base/findings/finding';
import { message, tr } from '../../../../base/messages/message';
import { copyInFlow, copyLines } from '../../../../base/text/edit/copy-yaml';
import { appendYaml, columnOf, lineBreakOf, removePair } from '../../../../base/text/edit/edit';
import type { MapNode, Pair } from '../../../../base/text/tree/node';
import { asMap, entries, find } from '../../../../base/text/tree/walk';

export const resourcesBlock = tr(
  '{where} has no field “resources”: “requests” and “limits” belong directly under it. Here they are refused or silently dropped. Move them up one level.',
);

const moveUp = tr('Move requests and limits up one level');

/**
 * Returns a fix that moves the contents of `resources` into the component. Amounts join a map that the component has
 * already, such as `requests` with its storage. There is no fix if both state the same amount.
 */
export function moveUpFix(component: MapNode, resources: Pair): Fix[] {
  const block = asMap(resources.value);
  const moved = block === undefined ? [] : entries(block);
  const linesOf = (target: MapNode, { key, value }: Pair) =>
    target.flow || asMap(value)?.flow !== false
      ? [`${key.text}: ${copyInFlow(value)}`]
      : [`${key.text}:`, ...copyLines(value).map((line) => `  ${line}`)];
  const joined = moved.flatMap(({ key, value }) => {
    const [target, amounts] = [asMap(find(component, key.text)?.value), asMap(value)];
    return target && amounts ? { target, amounts: entries(amounts) } : [];
  });
  const added = moved.filter(({ key }) => find(component, key.text) === undefined);
  const clashes = joined.some(({ target, amounts }) => amounts.some(({ key }) => find(target, key.text)));
  if (moved.length === 0 || clashes || joined.length + added.length < moved.length) return [];
  const { block: text, from, to } = resources;
  const indent = component.flow ? ', ' : `${lineBreakOf(text.text)}${' '.repeat(columnOf(component))}`;
  const newText = added.flatMap((pair) => linesOf(component, pair)).join(indent);
  const ending = /\s*$/.exec(text.text.slice(from, to))?.[0] ?? '';
  const edits = [
    ...(added.length === 0
      ? removePair(component, resources)
      : [{ at: { block: text, from, to }, newText: newText + ending }]),
    ...joined.flatMap(({ target, amounts }) =>
      appendYaml(
        target,
        amounts.map((pair) => linesOf(target, pair)),
      ),
    ),
  ];
  // A comment inside the block would be lost, so the fix is then left to the user's choice.
  return [{ title: message(moveUp), safe: !text.text.slice(from, to).includes('#'), edits }];
}
