/** Accounts for a file that the user named, and that no reader took. */

import { firstSyntaxError, isEmptyYaml, isText, syntaxRefusal } from '../../base/findings/broken-text';
import { message, tr } from '../../base/messages/message';
import { parseFile } from '../../base/text/parse';
import { asMap, textAt } from '../../base/text/tree/walk';
import { adviceForHistory, adviceForHotRegions } from '../../input/import/instead';
import { isKubectlOutput } from '../../input/import/kubectl/detect';
import { kubectlErrorIn } from '../../input/import/kubectl/gather';
import { linesOf } from '../../input/import/terminal/lines';
import { faultIn } from '../../input/import/terminal/remains';
import { isKustomization } from '../kustomize/build/kustomization';
import type { AnalysedFile } from '../workspace';
import { type FileEntry, notUnderstood } from './entry';
import { withSaveAdvice } from './kubectl-lists';

const messages = {
  empty: tr(
    '{path} is empty. The command that wrote it may have failed. Run that again, or leave the file out.',
  ),
  failed: tr('{path} cannot be used. {reason}'),
  syntax: tr(
    '{path} cannot be read: it breaks off or is not valid in line {line}. Save it again, or leave it out.',
  ),
  hot: tr('The output of pd-ctl hot is not used'),
  unknown: tr(
    '{path} was not understood, and it may show a node that is down. Save it again, or leave it out.',
  ),
};

/** Matches the names of documents, scripts and settings, which a pattern such as `k8s/*` names along with the manifests. */
const otherNames = /\.(?:sql|toml|sh|py|tf|png|svg)$|(?:^|\/)(?:readme|license|makefile)[^/]*$/i;
/** The number of characters in which the error of a failed command is looked for. */
const headLength = 4096;

/** Returns true for a file that the user named, and that no reader took. */
export function isUnknownFile(file: AnalysedFile): boolean {
  const { companion, inFolder, read, dump, kubectl, pasted, unreadable } = file;
  return read.kind === 'none' && !(companion || inFolder || dump || kubectl || pasted || unreadable);
}

/** Tells a valid file of another kind from one that should have been read. No reason quotes the file. */
export function unknownFile({ path, parsed: given }: AnalysedFile): FileEntry {
  // A file that names the kind of a Pod has no syntax tree yet, although it may be any manifest.
  const namesPod = isKubectlOutput(path, given.text);
  const parsed = namesPod ? parseFile(path, given.text) : given;
  const { text, documents, problems } = parsed;
  const other = { path, use: 'other' } as const;
  const refused = (...args: Parameters<typeof message>) =>
    notUnderstood(path, withSaveAdvice(message(...args), path, text), { refuses: 'all' });
  if (isKustomization(path)) return other;
  // A manifest whose lines are all commented out is no failed export.
  if (isEmptyYaml(text)) return text.includes('#') ? other : refused(messages.empty, { path });
  const head = linesOf(text.slice(0, headLength)).slice(0, 3);
  const reason = kubectlErrorIn(head) ?? (/\.sql$/i.test(path) ? faultIn(head, false) : undefined);
  if (reason !== undefined) return refused(messages.failed, { path, reason });
  if (otherNames.test(path)) return other;
  const hot = adviceForHotRegions(path, text);
  if (hot) return notUnderstood(path, hot, { headlines: [message(messages.hot)], refuses: 'require' });
  const advice = adviceForHistory(path, text);
  if (advice !== undefined) return notUnderstood(path, advice, { refuses: 'require' });
  const isData = /\.(?:ya?ml|json)$/i.test(path);
  const isObject = /^[\s{]*["']?kind["']?\s*:/m.test(text);
  // A template of Helm is no YAML, and a large ConfigMap exceeds the limits of the parser.
  if (isObject && problems.some(({ code }) => /^yaml\/(?:template|too-large)$/.test(code))) return other;
  const notText = isText(parsed) ? undefined : syntaxRefusal([{ path, parsed }]);
  if (notText) return notUnderstood(path, notText, { refuses: isData ? 'all' : 'require' });
  const error = firstSyntaxError([{ path, parsed }]);
  if (error !== undefined && isData) return refused(messages.syntax, { path, line: error.line });
  const roots = documents
    .flatMap(({ root }) => root ?? [])
    .filter((root) => root.kind !== 'scalar' || root.text);
  // kubectl prints the kind of a list last, so an object without one is cut off. Unknown JSON may be from pd-ctl.
  const isValid = roots.every((root) =>
    textAt(asMap(root), 'apiVersion') === undefined
      ? /\.ya?ml$/i.test(path) && root.kind !== 'scalar'
      : isWholeKind(textAt(asMap(root), 'kind')) || textAt(asMap(root), 'name') !== undefined,
  );
  const hasState = namesPod && /\b(?:phase|allocatable)"?:|\bSTATUS\b/.test(text);
  return error === undefined && isValid && !hasState && roots.length > 0
    ? other
    : notUnderstood(path, withSaveAdvice(message(messages.unknown, { path }), path, text), {
        refuses: 'require',
      });
}

/** Returns false if the kind is missing, or if kubectl's output breaks off inside it, as in `kind: Po`. */
function isWholeKind(kind = ''): boolean {
  const kinds = ['Pod', 'Node', 'List', 'PodList', 'NodeList'];
  return kinds.includes(kind) || !kinds.some((whole) => whole.startsWith(kind));
}
