/** Recognizes files about a TiDB cluster that Regionwise cannot read, and tells the user what to provide instead. */

import { type Message, message, tr } from '../../base/messages/message';
import { looksLikeHistory } from './history/csv/table';
import { readPasted } from './read';
import { isPrompt, linesOf } from './terminal/lines';

const messages = {
  helmValues: tr(
    '{path} has the values of the Helm chart tidb-cluster, which leave out the chart’s defaults.<cli> Give the rendered chart: `helm get manifest RELEASE | regionwise check -`, or `helm template` in its place.</cli>',
  ),
  tikvCluster: tr(
    '{path} has a TikvCluster of the archived TiKV Operator, which Regionwise does not read. Describe the cluster as a TidbCluster without `spec.tidb`.',
  ),
  otherForm: tr(
    '{path} is {form}, which Regionwise does not read. Save the output of `pd-ctl store`, which works for any deployment, and give that file instead.',
  ),
  status: tr(
    '{path} has the load of a MySQL.<cli> `regionwise import` writes it into a plan file, which `design` reads.</cli>',
  ),
  history: tr(
    '{path} looks like a history of the used space.<cli> `regionwise import FILE --output DIR --update` writes its growth into the plan file.</cli>',
  ),
  hot: tr(
    '{path} has the output of `pd-ctl hot`, which is not used. Leave it out. The stores are read from `pd-ctl store`.',
  ),
  unknownPaste: tr(
    '{path} has no output that Regionwise knows. Paste all that `pd-ctl store` or `tiup cluster display` prints.',
  ),
};

/** The ways to deploy TiDB that have no reader. A text must match all patterns of its form. */
const otherForms = [
  {
    form: tr('an Ansible inventory'),
    patterns: [
      /^\[tikv[_-]servers\]|^\[tikv\]\s+[\w.-]+(?:[ \t]+\w+=|[ \t]*\r?$)|^ *tikv(?:[_-]\w+)?:\s+hosts:/m,
    ],
  },
  {
    form: tr('a Docker Compose file'),
    patterns: [/^services:/m, /^ +image:.*\b(?:tikv|pingcap\/pd)\b/m],
  },
  {
    form: tr('a KubeBlocks manifest'),
    patterns: [/^apiVersion:[ \t]*["']?apps\.kubeblocks\.io\//m, /\b(?:tidb|tikv)\b/],
  },
];

/** Returns the advice for a file that deploys TiDB in a form without a reader. */
export function adviceForOtherForm(path: string, text: string): Message | undefined {
  if (text.includes('pingcap.com/v1') || text.includes('core.pingcap.com/')) return undefined;
  const found = otherForms.find(({ patterns }) => patterns.every((pattern) => pattern.test(text)));
  return found && message(messages.otherForm, { path, form: message(found.form) });
}

/** Returns the advice for another form of deployment, for the status of a MySQL, for a history or for an unknown paste. */
export function adviceForUnreadableFile(path: string, text: string): Message | undefined {
  const hasKey = (key: string) => new RegExp(`^${key}:[ \\t]*(?:#.*)?\\r?$`, 'm').test(text);
  if (hasKey('pd') && hasKey('tikv') && /^ +(?:replicas|image|storageClassName):/m.test(text))
    return message(messages.helmValues, { path });
  if (/^kind:[ \t]*["']?TikvCluster\b/m.test(text)) return message(messages.tikvCluster, { path });
  const pasted = /\bQuestions\b/i.test(text) ? readPasted(text) : undefined;
  if (pasted?.ok && pasted.result.some(({ statuses }) => statuses)) return message(messages.status, { path });
  return (
    adviceForOtherForm(path, text) ??
    adviceForHistory(path, text) ??
    adviceForHotRegions(path, text) ??
    (isUnknownPaste(path, text) ? message(messages.unknownPaste, { path }) : undefined)
  );
}

/** Returns the advice for a history, which only `import` reads. */
export function adviceForHistory(path: string, text: string): Message | undefined {
  return /\.[ct]sv$/i.test(path) && looksLikeHistory(text) ? message(messages.history, { path }) : undefined;
}

/** Returns whether a text begins with prompts, tables, quote marks or time stamps, and is not meant as YAML. */
/** Recognizes what `pd-ctl hot write` and `pd-ctl hot read` print. */
export function adviceForHotRegions(path: string, text: string): Message | undefined {
  return /"as_(?:peer|leader)"\s*:/.test(text.slice(0, 2000)) ? message(messages.hot, { path }) : undefined;
}

function isUnknownPaste(path: string, text: string): boolean {
  if (/\.(?:ya?ml|json|toml|sql)\b/i.test(path) || /_servers:|apiVersion:/.test(text)) return false;
  const head = text.slice(0, 2000);
  return /^(?:>|```|\+--|\[?\d\d[-/:\d]{6})/m.test(head) || linesOf(head).some((line) => isPrompt(line.text));
}
