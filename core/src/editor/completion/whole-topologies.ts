/** Offers whole topologies in a file that is still empty. */

import { type Language, type Template, tr, translate } from '../../base/messages/message';
import { starterTopology } from '../../generate/new/files';
import type { StarterRequirements } from '../../generate/new/wishes';
import { hasTopologyFileName } from '../context/context-at';
import { cursorAt } from '../cursor/find';
import { type Completion, completionOf, escapeSnippet, snippetOffer } from './offer';

/** One offered topology. `wishes` are the inputs from which `starterTopology` generates it. */
interface TopologyChoice {
  readonly label: Template;
  readonly detail: Template;
  readonly wishes: Pick<StarterRequirements, 'platform' | 'survive'> & {
    readonly machines: number;
    readonly zones: number;
  };
}

const topologyChoices: readonly TopologyChoice[] = [
  {
    label: tr('topology: three machines'),
    detail: tr('any one machine may fail'),
    wishes: { platform: 'tiup', machines: 3, zones: 1, survive: 'machine' },
  },
  {
    label: tr('topology: three zones, three machines'),
    detail: tr('any one zone may fail'),
    wishes: { platform: 'tiup', machines: 3, zones: 3, survive: 'zone' },
  },
  {
    label: tr('topology: three zones, nine machines'),
    detail: tr('any one zone may fail; data apart from SQL'),
    wishes: { platform: 'tiup', machines: 9, zones: 3, survive: 'zone' },
  },
  {
    label: tr('topology: Kubernetes, three zones'),
    detail: tr('a TidbCluster; any one zone may fail'),
    wishes: { platform: 'kubernetes', machines: 9, zones: 3, survive: 'zone' },
  },
];

/** The trigger word. The topologies are offered only while the typed text is a prefix of it. */
const triggerWord = 'topology';

/** Offers the topologies if the file holds only comments and, optionally, the first letters of "topology". */
export function starterTopologyCompletions(
  path: string,
  text: string,
  offset: number,
  language: Language,
): Completion[] {
  const typed = onlyWord(text);
  const cursor = cursorAt(text, offset);
  if (typed === undefined || !triggerWord.startsWith(typed) || cursor === undefined || cursor.column > 0)
    return [];
  const fileName = path.slice(path.lastIndexOf('/') + 1);
  return topologyChoices.map(({ label, detail, wishes: { machines, zones, ...otherWishes } }) => {
    const wishes = { ...otherWishes, machines: { count: machines }, zones: { count: zones }, data: '500 GB' };
    const topologyText = starterTopology(wishes, fileName, language);
    const offer = snippetOffer(
      translate(label, language),
      withTabStops(topologyText),
      translate(detail, language),
    );
    const documentation = `\`\`\`yaml\n${topologyText}\`\`\``;
    return completionOf({ ...offer, documentation }, { from: cursor.from, to: offset });
  });
}

/** Returns true if a file is named like a topology and holds only comments. */
export function isEmptyTopologyFile(path: string, text: string): boolean {
  return hasTopologyFileName(path) && hasOnlyComments(text);
}

export function hasOnlyComments(text: string): boolean {
  return onlyWord(text) === '';
}

/**
 * Returns the only word outside comments and `---`, in lower case. Returns an empty string if the file has no
 * content, and undefined if it has anything but one word.
 */
function onlyWord(text: string): string | undefined {
  const lines = text.split(/\r?\n/).filter((line) => !/^\s*(?:#.*|---\s*)?$/.test(line));
  const [line = ''] = lines;
  return lines.length > 1 || !/^[A-Za-z]*$/.test(line) ? undefined : line.toLowerCase();
}

/** Turns each example address and zone name into a tab stop. Equal texts share a tab stop. */
function withTabStops(text: string): string {
  const examples: string[] = [];
  return escapeSnippet(text).replace(/\b10\.0\.\d+\.\d+\b|\bzone-[a-i]\b/g, (example) => {
    if (!examples.includes(example)) examples.push(example);
    return `\${${examples.indexOf(example) + 1}:${example}}`;
  });
}
