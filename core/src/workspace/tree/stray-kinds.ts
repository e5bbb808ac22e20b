/** Recognises a *stray* file: one in a cluster's folder that may be the cluster's, but that no reader takes. */

import { kindByName } from '../../input/formats/pd/kind';
import { planTree } from '../../input/formats/plan/keys';
import { mayBeOurs } from '../../input/formats/sniff';
import { isKubectlName } from '../../input/import/kubectl/file-names';
import type { InputFile } from '../files';
import { nameOf } from '../paths';
import { harmlessKinds } from './harmless-names';

/**
 * - `plan`: it reads like a plan file. Its name decides whose it is.
 * - `.json`, `.sql` and `.yaml`: it has rules, policies, a manifest or a topology, and would be read with that ending.
 * - `damaged`: it is empty, broken, binary, an error page or locked, and its name does not rule out that it is the cluster's.
 * - `objects`: it has a Kubernetes object of an unknown kind, which may select the cluster's Pods.
 */
export type StrayKind = 'plan' | '.json' | '.sql' | '.yaml' | 'damaged' | 'objects';

const misnamedContents = [
  ['.json', /^\s*[[{][\s\S]{0,4000}?"group_id"\s*:/],
  ['.sql', /^[ \t]*(?:create|alter)\s+placement\s+policy\b/im],
  ['.yaml', /^(?:apiVersion:\s*["']?(?:core\.)?pingcap\.com\/|tikv_servers:)/m],
] as const;

/** Returns what a file would be if nothing used it. */
export function strayKindOf({
  path,
  text,
  unreadable,
}: Pick<InputFile, 'path' | 'text'> & { readonly unreadable?: unknown }): StrayKind | undefined {
  const name = nameOf(path);
  const isRead = /\.(?:ya?ml|json|sql)$/i.test(name);
  if (name.startsWith('.') || isKubectlName(name) || /\.scenario\.ya?ml$/i.test(name)) return undefined;
  if (unreadable) return isRead ? 'damaged' : undefined;
  // A shell creates the file of `regionwise … > answer.json` before the command runs, so most empty files are harmless.
  if (!/\S/.test(text)) return isRead && hasTellingName(name) ? 'damaged' : undefined;
  // UTF-16 without a byte order mark shows as U+0000, and hides what the file holds.
  if (isRead && /^\s*<(?:!doctype|html|\?xml)|\0/i.test(text.slice(0, 200))) return 'damaged';
  if (/\.json$/i.test(name)) return mayBeOurs(name, text) && !isJson(text) ? 'damaged' : undefined;
  if (readsLikePlan(name, text)) return 'plan';
  if (!isRead) return misnamedContents.find(([, pattern]) => pattern.test(text))?.[0];
  return /\.ya?ml$/i.test(name) && mayHaveUnknownObject(text) ? 'objects' : undefined;
}

function isJson(text: string): boolean {
  try {
    return JSON.parse(text) !== undefined;
  } catch {
    return false;
  }
}

function hasTellingName(name: string): boolean {
  if (/\.json$/i.test(name)) return ['stores', 'rules'].includes(kindByName(name) ?? '');
  if (/\.sql$/i.test(name)) return /polic|placement|variables/i.test(name);
  return /(?<![a-z])(?:pd|tikv|tidb|tiflash|tiproxy|ticdc)(?:-?groups?)?\.ya?ml$/i.test(name);
}

function readsLikePlan(name: string, text: string): boolean {
  if (/\.sql$/i.test(name) || /^apiVersion:/m.test(text)) return false;
  const keys = [...text.matchAll(/^(\w+):/gm)].map(([, key = '']) => key);
  const known = keys.filter((key) => planTree.children.has(key) && key !== 'name' && key !== 'version');
  if (/(?<![a-z])plan(?![a-z])/i.test(name)) return known.length > 0;
  const hasSection = known.some((key) => ['workload', 'observed', 'objectives', 'hardware'].includes(key));
  return hasSection && keys.every((key) => planTree.children.has(key));
}

/** Returns false if a text certainly has no object of an unknown kind that selects Pods. */
function mayHaveUnknownObject(text: string): boolean {
  return (
    /(?:selector|targetRef):/i.test(text) &&
    [...text.matchAll(/^(?:[ -] ){0,2}kind:\s*["']?(\w+)/gm)].some(
      ([, kind = '']) => !harmlessKinds.has(kind),
    )
  );
}
