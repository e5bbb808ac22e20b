/** Reads an item of `patches`, `patchesStrategicMerge` or `patchesJson6902`. Source: Kustomize, `PatchTransformer`. */

import { syntaxFinding } from '../../../base/findings/syntax';
import type { MapNode, ParsedFile, SequenceNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, asScalar, asSequence, firstToken, resolve, textAt } from '../../../base/text/tree/walk';
import { hasTemplateControlFlow, isTemplate } from '../../../base/text/yaml/templates';
import { type Draft, failToRead, type LayerPart } from './draft';
import { asObject, documentsOf, localPath, readFile, syntaxErrorOf } from './files';
import { isJson, parseInline } from './inline';
import { fieldOf } from './keys';
import { patchFileOf } from './kustomization';
import { messages } from './messages';

export type PatchKey = 'patches' | 'patchesStrategicMerge' | 'patchesJson6902';

/** The documents of a patch. It is a `template` if its lines are not known before another tool has rendered it. */
type Content = readonly (MapNode | SequenceNode)[] | 'template';

/** Returns the documents of a patch, or undefined after an error or a gap. */
export function readPatch(draft: Draft, item: YamlNode, key: PatchKey, part: LayerPart): Content | undefined {
  const name = patchFileOf(item);
  const inline = resolve(key === 'patchesStrategicMerge' ? item : fieldOf(asMap(item), 'patch')?.value);
  const hasText = inline !== undefined && inline !== name && asScalar(inline)?.text.trim() !== '';
  if (hasText === (name !== undefined)) {
    failToRead(draft, firstToken(item), messages.pathOrPatch);
    return undefined;
  }
  if (name !== undefined) {
    const path = localPath(draft, name, part);
    const file = path === undefined ? undefined : readFile(draft, path, name);
    return file && !syntaxErrorOf(file) ? contentOf(draft, file, file.text, name) : undefined;
  }
  // The older keys of Flux have their patches as YAML, and not as text.
  if (inline?.kind !== 'scalar') return inline && [inline];
  const isGenerated = textAt(part.layer.delivery?.root, 'kind') === 'ApplicationSet';
  if (hasTemplateControlFlow(inline.text) || (isGenerated && isTemplate(inline.text))) return 'template';
  const parsed = parseInline(inline, key);
  const error = parsed.problems.map(syntaxFinding).find(({ severity }) => severity === 'error');
  if (error === undefined) return contentOf(draft, parsed, inline.text.trim(), inline);
  // The parser's own message may quote the text, in which secrets are not recognized.
  failToRead(draft, error.at, messages.inlineSyntax);
  return undefined;
}

function contentOf(draft: Draft, file: ParsedFile, text: string, at: YamlNode): Content | undefined {
  if (hasTemplateControlFlow(text)) return 'template';
  const documents = documentsOf(file);
  const operations = asSequence(documents[0]);
  if (operations !== undefined) {
    if (!text.startsWith('[') || isJson(text) || isTemplate(text))
      return operations.items.length > 0 ? [operations] : [];
    failToRead(draft, at, messages.notJson);
    return undefined;
  }
  const other = documents.find((node) => asObject(node) === undefined);
  if (other === undefined) return documents.flatMap((node) => asObject(node) ?? []);
  if (asScalar(other)?.template) return 'template';
  failToRead(draft, firstToken(other), messages.noPatch);
  return undefined;
}
